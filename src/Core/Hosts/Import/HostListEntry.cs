using System.Globalization;
using System.Text.RegularExpressions;
using ClusterPanel.Core.Kubernetes;

namespace ClusterPanel.Core.Hosts;

/// <summary>A row of a host list: one host, or several if it has ranges.</summary>
/// <param name="Name">The name or names, or null.</param>
/// <param name="Address">The address or addresses. A user may precede it, and a port may follow: <c>admin@10.0.0.11:2222</c>.</param>
/// <param name="Port">The port, or null.</param>
/// <param name="User">The user, or null.</param>
/// <param name="Role">The role, or null.</param>
internal sealed partial record HostListEntry(string? Name, string Address, string? Port, string? User, NodeRole? Role = null)
{
    private const int DefaultPort = 22;

    /// <summary>Reads a row without columns. The name is before or after the address, as in <c>/etc/hosts</c>.</summary>
    /// <param name="isHostsFile">True if everything after the first name is another name of the host.</param>
    /// <exception cref="FormatException">A word is missing, or there are too many.</exception>
    public static HostListEntry Read(string row, bool isHostsFile)
    {
        var words = HostListCells
            .Split(row, " \t;,|", out var isOpen)
            .SelectMany(w => PairPattern().Replace(w, "${name}\t").Split('\t'))
            .Where(w => w is not ("" or "-" or ":"))
            .ToList();
        if (isOpen)
        {
            throw new MalformedException(HostsMessages.LineQuotationOpen);
        }

        if (
            words is [var key, var value]
            && key.ToLowerInvariant() is "user:" or "username:" or "port:"
            && !AddressPattern().IsMatch(value)
        )
        {
            throw new MalformedException(ImportMessages.SettingAlone);
        }

        // The row's number, before name and address.
        if (words.Count > 2 && IsNumber(words[0]) && words.FindIndex(w => AddressPattern().IsMatch(w)) == 2)
        {
            words.RemoveAt(0);
        }

        if (words.Count > 1 && words[0].EndsWith(':') && !words[0].EndsWith("::", StringComparison.Ordinal))
        {
            words[0] = words[0][..^1];
        }

        var at = words.FindIndex(w => AddressPattern().IsMatch(w));
        if (words.FindLast(w => AddressPattern().IsMatch(w)) is { } last && last != words[at])
        {
            throw new MalformedException(HostsMessages.LineHasTwoAddresses(words[at], last));
        }

        return at switch
        {
            0 => AddressFirst(words, isHostsFile),
            > 1 => throw new MalformedException(HostsMessages.LineIncomplete),
            _ when words.Count > 1 => IsLongForm(words[0], words[1])
                ? Of(words[1], words[0], words[2..])
                : Of(words[0], words[1], words[2..]),
            // A word without a dot is more likely a name whose address is missing.
            _ when words is [var only] && only.AsSpan().ContainsAny(".@") => Of(null, only, []),
            _ => throw new MalformedException(HostsMessages.LineIncomplete),
        };
    }

    /// <summary>The hosts of this row.</summary>
    /// <exception cref="FormatException">A field is invalid.</exception>
    public IReadOnlyList<NewHost> Hosts()
    {
        var at = Address.LastIndexOf('@');
        var (user, (address, port)) = (at < 0 ? null : Address[..at], SplitEndpoint(Address[(at + 1)..]));
        if ((user ?? User) != (User ?? user) || Whole(port ?? Port) != Whole(Port ?? port))
        {
            throw new MalformedException(HostsMessages.LineTooLong);
        }

        var number = DefaultPort;
        if (
            Whole(port ?? Port) is { } digits
            && (!int.TryParse(digits, NumberStyles.None, CultureInfo.InvariantCulture, out number) || number is < 1 or > 65535)
        )
        {
            throw new MalformedException(HostsMessages.LinePortInvalid(port is null ? digits : Address));
        }

        var addresses = AddressRange.Parse(address) ?? NumberRange.Expand(address);
        var names = Name is null ? [.. addresses.Select(HostList.NameOf)] : NumberRange.Expand(Name);
        if (names is [var first])
        {
            names = [.. addresses.Select((_, i) => NumberedName(first, i))];
        }

        return names.Count == addresses.Count
            ? [.. names.Zip(addresses, (n, a) => Checked(new NewHost(n, a, number, user ?? User)))]
            : throw new MalformedException(HostsMessages.RangesDiffer(names.Count, addresses.Count));
    }

    private static HostListEntry AddressFirst(List<string> words, bool isHostsFile)
    {
        // No host is called root, and a number is the port.
        var name = words.Count > 1 && words[1] != "root" && !IsNumber(words[1]) ? words[1] : null;
        var rest = words[(name is null ? 1 : 2)..];
        return Of(name, words[0], isHostsFile ? [] : rest.FindAll(w => name is null || !(IsLongForm(w, name) || IsLongForm(name, w))));
    }

    private static HostListEntry Of(string? name, string address, List<string> rest)
    {
        var port = rest.Find(IsNumber);
        var others = rest.FindAll(w => w != port);
        return rest.Count - others.Count <= 1 && others.Count <= 1
            ? new HostListEntry(name, address, port, others.FirstOrDefault())
            : throw new MalformedException(HostsMessages.LineTooLong);
    }

    private static bool IsNumber(string word) => Whole(word)!.All(char.IsAsciiDigit);

    // Spreadsheets write 22 as 22.0 or 22,00.
    private static string? Whole(string? number) =>
        number?.Split('.', ',') is [[_, ..] whole, [_, ..] decimals] && decimals.Length < 3 && decimals.All(d => d == '0') ? whole : number;

    // web1.example.org is the long form of web1.
    private static bool IsLongForm(string name, string shortForm) => name.StartsWith(shortForm + ".", StringComparison.OrdinalIgnoreCase);

    private static NewHost Checked(NewHost host) =>
        HostRules.Check(host) is [var error, ..] ? throw new MalformedException(HostsMessages.EntryFieldInvalid(error)) : host;

    // Returns web1, web2, … or web09, web10, … For a name without a number: web, web2, …
    private static string NumberedName(string name, int offset)
    {
        var stem = name.TrimEnd('0', '1', '2', '3', '4', '5', '6', '7', '8', '9');
        var digits = name[stem.Length..];
        return offset == 0 || digits.Length > 6 ? name
            : digits.Length == 0 ? string.Create(CultureInfo.InvariantCulture, $"{name}{offset + 1}")
            : stem
                + (int.Parse(digits, CultureInfo.InvariantCulture) + offset)
                    .ToString(CultureInfo.InvariantCulture)
                    .PadLeft(digits.Length, '0');
    }

    /// <summary>Separates an address from the port after it, if any.</summary>
    public static (string Address, string? Port) SplitEndpoint(string text)
    {
        // An IPv6 address without brackets has several colons, and numbers in brackets may have one: node[1:3].
        var colon = text.IndexOf(':', text.LastIndexOf(']') + 1);
        var hasPort = colon >= 0 && colon == text.LastIndexOf(':');
        var address = hasPort ? text[..colon] : text;
        return (address is ['[', .., ']'] ? address[1..^1] : address, hasPort ? text[(colon + 1)..] : null);
    }

    // An IP address, or what somebody meant to be one: with user, port or range, or with a typing error.
    [GeneratedRegex(@"^(?:[^@]*@)?\[?(?:[0-9]+\.[0-9]+\.[0-9]|[0-9A-Fa-f]*:[0-9A-Fa-f]*:)", RegexOptions.CultureInvariant)]
    private static partial Regex AddressPattern();

    // "web1:10.0.0.11"
    [GeneratedRegex(@"^(?<name>[^:@\[]+):(?=[0-9]{1,3}\.[0-9]{1,3}\.[0-9]{1,3}\.)", RegexOptions.CultureInvariant)]
    private static partial Regex PairPattern();
}
