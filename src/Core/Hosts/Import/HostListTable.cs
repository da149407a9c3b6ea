using System.Text.RegularExpressions;

namespace ClusterPanel.Core.Hosts;

/// <summary>Writes a host list with roles and CIDRs. Each line keeps the number of its source, for errors.</summary>
internal sealed partial class HostListTable
{
    private readonly List<(int Number, string Text)> _lines = [(1, "Name, Address, Port, User, Role")];

    public IReadOnlyList<(int Number, string Text)> Lines => _lines;

    public bool HasHosts { get; private set; }

    public static InvalidInputException Refusal(int line, Message reason) => new("list", ImportMessages.LineRefused(line, reason));

    public void Add(int line, HostListEntry entry)
    {
        var address = entry.Address.Length > 0 ? entry.Address : throw Refusal(line, ImportMessages.AddressMissing);
        var (host, port) = HostListEntry.SplitEndpoint(Checked(line, address));
        var name = entry.Name?.Replace('_', '-') ?? (HostRules.IsAddress(host) ? HostList.NameOf(host) : null);
        if (entry.Name is null && name is not null && (port ?? entry.Port) is { } other and not "22")
        {
            // Hosts behind one address differ only in their ports.
            name += $"-{other}";
        }

        string?[] cells = [name, host, port ?? entry.Port, entry.User, RoleWords.Of(entry.Role)];
        _lines.Add((line, string.Join(", ", cells.Select(c => Checked(line, c ?? "-")))));
        HasHosts = true;
    }

    public void AddNetworks(int line, string? pods, string? services)
    {
        AddNetwork(line, "Pod", pods);
        AddNetwork(line, "Service", services);
    }

    // Of a dual-stack pair, the panel uses the IPv4 network.
    private void AddNetwork(int line, string kind, string? networks)
    {
        if (networks?.Split(',', StringSplitOptions.TrimEntries).MinBy(n => n.Contains(':')) is { } network)
        {
            _lines.Add((line, $"{kind} CIDR: {Checked(line, network)}"));
        }
    }

    /// <summary>Refuses a value without quoting it: after a typing error, it can reach into the password beside it.</summary>
    public static string Checked(int line, string value) =>
        ValuePattern().IsMatch(value) && PasswordKeys.Remove(value) == value ? value : throw Refusal(line, ImportMessages.ValueNotPlain);

    [GeneratedRegex(@"^[\w.:@/\[\]-]{1,300}\z", RegexOptions.CultureInvariant)]
    private static partial Regex ValuePattern();
}
