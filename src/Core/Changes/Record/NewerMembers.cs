using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.Core.Steps;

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
            where CouldJoin(spec, node, host, inventory)
            select new ClusterMember(host.Id, host.Name, node.Name, node.Address, node.Role);
        var added = await FindMarkedAsync(spec, candidates.DistinctBy(m => m.Address), cancellationToken);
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

    // A host reports its own name and address, for which the CA signs certificates, and firewalls open.
    private static bool CouldJoin(ClusterSpec spec, NodeState node, Host host, IReadOnlyList<Host> inventory)
    {
        var request = new ClusterRequest(spec) { Addresses = new() { [host.Id] = node.Address } };
        List<FieldError> errors = [];
        var chosen = MemberRules.Choose(request, [host.Id], inventory, "hosts", errors);
        MemberRules.CheckAgainstMembers(request, spec, chosen, "hosts", inventory, errors);
        MemberRules.CheckClaims(request, chosen, node.Role, errors);
        return errors.Count == 0 && SharedIp.All.All(ip => ip.AddressIn(spec) != node.Address);
    }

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
