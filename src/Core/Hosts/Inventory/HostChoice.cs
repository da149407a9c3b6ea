namespace ClusterPanel.Core.Hosts;

/// <summary>Selects hosts of the inventory by a typed list of names, addresses and ranges.</summary>
public static class HostChoice
{
    private static readonly char[] Separators = [',', ';', ' ', '\t', '\r', '\n'];

    /// <summary>Finds the hosts.</summary>
    /// <param name="text">
    /// Names, addresses and ranges (<c>10.0.0.11-10.0.0.15</c>, <c>10.0.0.11-15</c> or <c>web[1-5]</c>), separated by commas or blanks.
    /// </param>
    /// <param name="hosts">The inventory.</param>
    /// <returns>The hosts in the order of the text, and the entries that are not in the inventory.</returns>
    /// <exception cref="InvalidInputException">Field "addresses" is empty, selects too many hosts, or has an invalid range.</exception>
    public static (IReadOnlyList<Host> Hosts, IReadOnlyList<string> Unknown) Find(string? text, IReadOnlyList<Host> hosts)
    {
        List<Host> found = [];
        List<string> unknown = [];
        var words = PastedText
            .Plain(text ?? "")
            .Split(Separators, StringSplitOptions.RemoveEmptyEntries)
            .SelectMany(Expand)
            .Take(HostList.MaximumHosts + 1)
            .ToList();
        if (words.Count > HostList.MaximumHosts)
        {
            throw new InvalidInputException("addresses", HostsMessages.ChoiceTooLong(HostList.MaximumHosts));
        }

        foreach (var word in words.Distinct(StringComparer.OrdinalIgnoreCase))
        {
            if (
                hosts.FirstOrDefault(h =>
                    h.Address.Equals(word, StringComparison.OrdinalIgnoreCase) || h.Name.Equals(word, StringComparison.OrdinalIgnoreCase)
                ) is
                { } host
            )
            {
                found.Add(host);
            }
            else
            {
                unknown.Add(word);
            }
        }

        return found.Count + unknown.Count > 0
            ? ([.. found.Distinct()], unknown)
            : throw new InvalidInputException("addresses", HostsMessages.ChoiceEmpty);
    }

    private static IReadOnlyList<string> Expand(string word)
    {
        if (!InputText.IsPlain(word))
        {
            throw new InvalidInputException("addresses", HostsMessages.ChoiceNotPlain);
        }

        try
        {
            return AddressRange.Parse(word) ?? NumberRange.Expand(word);
        }
        catch (FormatException e)
        {
            throw new InvalidInputException("addresses", HostsMessages.ChoiceRangeInvalid(e.Reason));
        }
    }
}
