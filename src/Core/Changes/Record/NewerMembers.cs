using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Monitoring;

namespace ClusterPanel.Core.Changes;

/// <summary>Takes over the nodes that this panel has added after the record. Unlike those joined by hand, they bear its mark.</summary>
internal sealed class NewerMembers(PlannerServices services, Guid clusterId, StoredRequests requests)
{
    /// <param name="state">The cluster's Nodes, or null if its API does not respond.</param>
    public async Task<CaughtUpRecord> AddAsync(CaughtUpRecord record, ClusterState? state, CancellationToken cancellationToken)
    {
        var spec = record.Spec;
        var known = spec.Members.Concat(spec.NotCleaned).Select(m => m.NodeName);
        var unknown = (state?.Nodes ?? []).ExceptBy(known, n => n.Name).ToList();
        var inventory = unknown.Count > 0 ? await services.Hosts.ListAsync(cancellationToken) : [];
        var candidates =
            from node in unknown
            from host in inventory.Where(h => !spec.Holds(h.Id) && IsHostOf(node, h)).Take(1)
            select new ClusterMember(host.Id, host.Name, node.Name, node.Address, node.Role);
        var added = await FindMarkedAsync(spec, candidates, cancellationToken);
        if (added.Count == 0)
        {
            return record;
        }

        // A host's facts decide about its load balancer, as they did when it joined.
        var extended = spec with { Members = [.. spec.ControlPlane, .. added.Where(IsMaster), .. added.Where(m => !IsMaster(m))] };
        var balanced = ClusterSpecBuilder.WithLoadBalancers(extended, inventory);
        return record.Taking(
            spec with
            {
                Members = [.. balanced.ControlPlane, .. spec.Workers, .. balanced.Workers],
            },
            InstalledMessages.TakesNodes(added.Select(m => m.NodeName))
        );
    }

    private static bool IsMaster(ClusterMember member) => member.Role == NodeRole.ControlPlane;

    private static bool IsHostOf(NodeState node, Host host) =>
        host.Facts is { } facts
        && ClusterMember.NodeNameOf(facts) == node.Name
        && ClusterMember.AddressesOf(facts).Any(a => a.Address == node.Address);

    private async Task<List<ClusterMember>> FindMarkedAsync(
        ClusterSpec spec,
        IEnumerable<ClusterMember> candidates,
        CancellationToken cancellationToken
    )
    {
        var read = await services.Members.RunAsync(
            candidates,
            InstalledMessages.Read,
            _ => NodeSince.Script(spec),
            (node, result) => HostAnswer.Read(node.HostName, InstalledMessages.Read, result.Output, NodeSince.Parse),
            cancellationToken
        );
        List<ClusterMember> marked = [];
        foreach (var (member, answer, _) in read)
        {
            // A host that was removed while it was off keeps its mark, and registers its Node again.
            var isOurs = answer is { Kubelet: not null } && answer.Owner.SequenceEqual([$"{services.Panel.Id}", $"{clusterId}"]);
            if (
                isOurs
                && !await requests.HasRemovedAsync(DeploymentKind.AddNodes, earlier => earlier.Holds(member.HostId), cancellationToken)
            )
            {
                marked.Add(member);
            }
        }

        return marked;
    }
}
