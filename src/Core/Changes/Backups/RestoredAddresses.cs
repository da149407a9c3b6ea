using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.Core.Plans;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Changes;

/// <summary>
/// Lets a restored cluster go without a floating IP for which another machine answers. That machine can be production, of which the restore
/// is a rehearsal: the copy would take its clients, and the copy's kubeconfigs would lead to production.
/// </summary>
internal static class RestoredAddresses
{
    /// <summary>The cluster without such addresses, and a warning that names them, or null.</summary>
    public static async Task<(ClusterSpec Spec, Message? Warning)> CheckAsync(
        ClusterSpec spec,
        RestoredNodes nodes,
        MemberReader members,
        CancellationToken cancellationToken
    )
    {
        Message? warning = null;
        foreach (var ip in SharedIp.All)
        {
            if (await FindStrangerAsync(ip, spec, nodes, members, cancellationToken) is { } stranger)
            {
                warning = ChangesMessages.Together(warning, FloatingIpMessages.RestoredWithout(ip.AddressIn(spec)!, stranger, ip.Text));
                spec = ip.With(spec, null);
            }
        }

        return (spec, warning);
    }

    private static async Task<string?> FindStrangerAsync(
        SharedIp ip,
        ClusterSpec spec,
        RestoredNodes nodes,
        MemberReader members,
        CancellationToken cancellationToken
    )
    {
        // Nodes that are kept go on sharing the address, whatever the restore does.
        if (ip.NodesIn(spec).Intersect(nodes.Kept).Any())
        {
            return null;
        }

        var read = await members.RunAsync(
            nodes.Added.Union(nodes.Cleaned).Where(m => ip.Suits(spec, m.Role)),
            FloatingIpMessages.ReadUse(ip.AddressIn(spec) ?? ""),
            node => FloatingIpUse.Script(ip, spec, node.Address),
            (node, result) => FloatingIpUse.Parse(node.HostName, result),
            cancellationToken
        );
        var uses = read.Select(r => r.Answer ?? throw new ConflictException(r.Error!.Reason)).ToList();
        if (uses.Exists(u => u.HoldsAsMember))
        {
            return null;
        }

        // The warning names only the MAC address: the plan must stay the same until its start, and a host's cache of neighbors changes.
        return uses.Select(u => u.Responder?.Mac ?? u.UsedBy).FirstOrDefault(user => user is not null);
    }
}
