using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Packages;
using ClusterPanel.Core.Plans;

namespace ClusterPanel.Core.Changes;

/// <summary>Decides which of a cluster's parts a package updates.</summary>
internal static class PartsChoice
{
    public static PartsUpdate Of(ClusterSpec spec, RunningParts running, PackageManifest package, bool allowsDowngrade)
    {
        var parts = running
            .Beside(package)
            .Where(p => p.Kind is ClusterPartKind.Runtime or ClusterPartKind.AddOn or ClusterPartKind.PodNetwork)
            .ToList();
        var nodes = parts
            .Where(p => p.Kind == ClusterPartKind.Runtime)
            .SelectMany(p => p.Replaced(allowsDowngrade))
            .SelectMany(r => r.Nodes);
        // A worker that is down fails in the plan, where a user can skip it.
        var unread = spec.Runtime == RuntimeKind.Containerd ? running.Unread : [];
        var addOns = parts.Where(p => p.Kind == ClusterPartKind.AddOn && p.Replaced(allowsDowngrade).Any()).Select(p => p.Name);
        return new(
            [.. spec.Members.IntersectBy(nodes.Concat(unread.Select(m => m.NodeName)), m => m.NodeName)],
            [.. package.AddOns.IntersectBy(addOns, a => a.Name)],
            allowsDowngrade,
            ChangesMessages.Together([.. parts.SelectMany(p => new[] { Describe(p, allowsDowngrade), DescribeOwn(p) })])
        );
    }

    private static Message? Describe(ClusterPart part, bool allowsDowngrade)
    {
        var replaced = part.Replaced(allowsDowngrade).Select(r => r.Version).Distinct().ToList();
        return part switch
        {
            { Kind: ClusterPartKind.PodNetwork, State: PartState.Outdated } => PartMessages.NetworkStays(part.Name, part.Offered!),
            { Kind: ClusterPartKind.PodNetwork } => null,
            { Offered: null } when replaced.Count > 0 => PartMessages.NodesCompare(part.Name),
            { Offered: { } offered } when replaced.Count > 0 => PartMessages.Changes(part.Name, replaced, offered),
            { State: PartState.Newer } => PartMessages.NewerStays(part.Name, part.Offered!),
            _ => null,
        };
    }

    // Ignores the part's state, which is Outdated as soon as any other node gets an update.
    private static Message? DescribeOwn(ClusterPart part)
    {
        var nodes = part.Running.Where(r => r.IsOwners).SelectMany(r => r.Nodes).ToList();
        return nodes.Count > 0 ? PartMessages.OwnStays(part.Name, nodes) : null;
    }
}
