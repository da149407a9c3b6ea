namespace ClusterPanel.Core.Hosts;

/// <summary>What a host list says about a cluster. A CIDR is null if the list has none.</summary>
public sealed record ListedCluster(IReadOnlyList<ListedHost> Hosts, string? PodSubnet = null, string? ServiceSubnet = null)
{
    /// <summary>True if the list has neither roles nor CIDRs.</summary>
    public bool HasOnlyHosts => Hosts.All(h => h.Role is null) && PodSubnet is null && ServiceSubnet is null;

    /// <summary>This list, continued by another one.</summary>
    public ListedCluster And(ListedCluster next) =>
        new([.. Hosts.UnionBy(next.Hosts, h => h.Host.Name)], next.PodSubnet ?? PodSubnet, next.ServiceSubnet ?? ServiceSubnet);

    /// <summary>A host list that says the same.</summary>
    public string ToText()
    {
        var table = new HostListTable();
        foreach (var (host, role) in Hosts)
        {
            table.Add(1, new(host.Name, host.Address, $"{host.Port}", host.User, role));
        }

        table.AddNetworks(1, PodSubnet, ServiceSubnet);
        return string.Join('\n', table.Lines.Select(l => l.Text));
    }
}
