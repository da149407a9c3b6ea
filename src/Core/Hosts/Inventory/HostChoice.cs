using ClusterPanel.Core.Kubernetes;

namespace ClusterPanel.Core.Hosts;

/// <summary>Selects hosts of the inventory by a typed list of names, addresses and ranges.</summary>
public static class HostChoice
{
    private static readonly char[] Separators = [',', ';', ' ', '\t', '\r', '\n'];

    /// <summary>Finds the hosts.</summary>
    /// <param name="text">
    /// Names, addresses and ranges (<c>10.0.0.11-10.0.0.15</c>, <c>10.0.0.11-15</c> or <c>web[1-5]</c>), separated by commas or blanks.
    /// Or a table, a list with roles, or another installer's file.
    /// </param>
    /// <param name="role">If the text has roles, only hosts with this one count. Null for all.</param>
    /// <returns>The hosts in the order of the text, and the entries that are not in the inventory.</returns>
    /// <exception cref="InvalidInputException">Field "addresses" is empty, selects too many hosts, or has an invalid range.</exception>
    public static (IReadOnlyList<Host> Hosts, IReadOnlyList<string> Unknown) Find(
        string? text,
        IReadOnlyList<Host> hosts,
        NodeRole? role = null
    )
    {
        if (AsList(text ?? "") is { } list)
        {
            var isForAll = role is null || list.Hosts.All(h => h.Role is null);
            var listed = list.Hosts.Where(h => isForAll || h.Role == role).Select(h => (h.Host.Address, Found: h.In(hosts))).ToList();
            return (
                [.. listed.Select(h => h.Found).OfType<Host>().Distinct()],
                [.. listed.Where(h => h.Found is null).Select(h => h.Address)]
            );
        }

        var lines = DocumentText.Unfenced(PastedText.Lines(text ?? ""), DocumentText.HasIPv4);
        PasswordKeys.RemoveContinuations(lines);
        List<Host> found = [];
        List<string> unknown = [];
        var words = lines
            .Select(l => PasswordKeys.Remove(DocumentText.WithoutBullet(DocumentText.WithoutEmphasis(PastedText.Plain(l)))))
            .SelectMany(l => l.Split(Separators, StringSplitOptions.RemoveEmptyEntries))
            .SelectMany(Expand)
            .Take(HostList.MaxHosts + 1)
            .ToList();
        if (words.Count > HostList.MaxHosts)
        {
            throw new InvalidInputException("addresses", HostsMessages.ChoiceTooLong(HostList.MaxHosts));
        }

        foreach (var word in words.Distinct(StringComparer.OrdinalIgnoreCase))
        {
            if (hosts.FirstOrDefault(h => h.Address.Equals(word, StringComparison.OrdinalIgnoreCase) || h.IsCalled(word)) is { } host)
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

    /// <summary>The text as a host list if it has columns, roles or CIDRs. Otherwise null: each word is a host.</summary>
    /// <exception cref="InvalidInputException">Field "addresses" is such a list, but invalid.</exception>
    public static ListedCluster? AsList(string text)
    {
        // The API asks this for each of thousands of names.
        if (!text.AsSpan().ContainsAny("\r\n:="))
        {
            return null;
        }

        try
        {
            var list = HostListReader.Read(text, [], int.MaxValue);
            return (list.IsTable && list.Text.Trim().Contains('\n')) || !list.Cluster.HasOnlyHosts ? HostList.ParseCluster(text) : null;
        }
        catch (InvalidInputException e)
        {
            throw new InvalidInputException("addresses", e.Reason);
        }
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
