using ClusterPanel.Core.Networking;
using ClusterPanel.Core.Packages;

namespace ClusterPanel.Core.Changes;

/// <summary>Why backups, restores and renewals would fail on a cluster, or harm it. Only the layout of its nodes matters.</summary>
internal static class AdoptionObstacles
{
    private const int OldestMinor = 16;

    public static IEnumerable<Message> Of(FoundCluster cluster) =>
        cluster.NamesWhere(n => n.Makers.Contains("ClusterPanel")) is [_, ..] managed
            ? FindInLayout(cluster).Prepend(AdoptionMessages.ManagedByPanel(managed))
            : FindInLayout(cluster);

    /// <summary>The obstacles that can also arise after the adoption.</summary>
    public static IEnumerable<Message> FindInLayout(FoundCluster cluster) =>
        FindOnNodes(cluster).Where(o => o.Nodes.Count > 0).Select(o => o.Text(o.Nodes)).Concat(FindInCluster(cluster));

    private static IEnumerable<(IReadOnlyList<string> Nodes, Func<IReadOnlyList<string>, Message> Text)> FindOnNodes(FoundCluster cluster)
    {
        yield return (cluster.NamesWhere(n => n.IsMaster && !n.HasEtcd), AdoptionMessages.EtcdNotStacked);
        yield return (cluster.NamesWhere(n => n.Runtime is null), AdoptionMessages.RuntimeUnknown);
        yield return (cluster.NamesWhere(n => n.IsMaster && n.Administrator is null), AdoptionMessages.KubeconfigUnusable);
        yield return (cluster.NamesWhere(n => n.HasPanelData), AdoptionMessages.PanelDataInTheWay);
        foreach (var lacking in cluster.All(NeededButMissing))
        {
            yield return (cluster.NamesWhere(n => NeededButMissing(n).Contains(lacking)), nodes => AdoptionMessages.Lacks(nodes, lacking));
        }

        foreach (var path in cluster.All(n => n.MovedPaths))
        {
            yield return (cluster.NamesWhere(n => n.MovedPaths.Contains(path)), nodes => AdoptionMessages.OtherPath(nodes, path));
        }

        var members = cluster.Members;
        yield return ([.. members.Where(m => !Ipv4Networks.IsIPv4(m.Address)).Select(m => m.NodeName)], AdoptionMessages.AddressNotIPv4);
        yield return (
            [.. members.GroupBy(m => m.NodeName).Where(same => same.Count() > 1 || !DnsName.IsDomain(same.Key)).Select(same => same.Key)],
            AdoptionMessages.NodeNameInvalid
        );
    }

    // The absence of the other programs is only a risk: a take-over brings them, and health needs no tar.
    private static IEnumerable<string> NeededButMissing(FoundNode node) => node.Lacks.Except([.. node.ToolsOfPanel, "tar"]);

    private static IEnumerable<Message> FindInCluster(FoundCluster cluster)
    {
        var first = cluster.First;
        if (cluster.Missing.Intersect(cluster.All(n => n.MasterPeers)).ToList() is [_, ..] masters)
        {
            yield return AdoptionMessages.MastersMissing(masters);
        }

        if (cluster.Version?.IsAtLeast(1, OldestMinor) != true)
        {
            yield return AdoptionMessages.VersionUnusable(first.ApiVersion ?? "?", OldestMinor);
        }
        else if (cluster.All(n => n.ApiVersion) is [_, _, ..] versions)
        {
            yield return AdoptionMessages.VersionsDiffer(versions);
        }

        if (cluster.Nodes.Select(n => n.Runtime).OfType<RuntimeKind>().Distinct().Count() > 1)
        {
            yield return AdoptionMessages.RuntimesDiffer;
        }

        if (!Ipv4Networks.TryParse(first.ServiceSubnet, out _) || (first.PodSubnet is { } pods && !Ipv4Networks.TryParse(pods, out _)))
        {
            yield return AdoptionMessages.NetworksNotIPv4([.. cluster.All(n => n.PodSubnet), .. cluster.All(n => n.ServiceSubnet)]);
        }

        if (cluster.Port is null || cluster.All(n => n.ApiPort).Count > 1 || cluster.Endpoint is null)
        {
            yield return AdoptionMessages.EndpointUnusable;
        }

        if (first.DnsDomain is { } domain && !DnsName.IsDomain(domain))
        {
            yield return AdoptionMessages.DomainUnusable(first.Name);
        }
    }
}
