using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Steps;

/// <summary>Keeps a new cluster from taking another machine's address, also if its creation was started without preflight.</summary>
internal sealed class CheckFloatingIp(SharedIp ip) : IStep
{
    public static readonly ReadCommand ReadUse = new("use");

    public string Key => $"check-{ip.Name}";

    public Message Title => FloatingIpMessages.CheckTitle(ip.Text);

    public StepImpact Impact => StepImpact.Prepares;

    public static PlannedCommand PlanUse(SharedIp ip, ClusterSpec spec, ClusterMember node) =>
        ReadUse.Plan(FloatingIpMessages.ReadUse(ip.AddressIn(spec)!), FloatingIpUse.Script(ip, spec, node.Address));

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target) => [PlanUse(ip, input.Spec, target)];

    public async Task RunAsync(StepContext context)
    {
        var use = await ReadAsync(context, context.Target);
        ThrowIfAny(context, use.Obstacle(ip, context.Spec, context.Target.HostName, mayRespond: false));
    }

    /// <summary>Checks the address in a cluster that may already have the address. Only a node that shares it may answer for it.</summary>
    public async Task RunInClusterAsync(StepContext context)
    {
        var use = await ReadAsync(context, context.Target);
        ThrowIfAny(context, use.Obstacle(ip, context.Spec, context.Target.HostName, mayRespond: true));
        // A node whose keepalived runs only gets other peers, without which it would hold the address beside them.
        if (use is { UsedBy: { } user, IsRunning: false, HoldsAsMember: false } && !await PeerHoldsAsync(context))
        {
            var other = use.Responder?.NameAmong(context.Spec.Members.Concat(context.Spec.NotCleaned)) ?? user;
            ThrowIfAny(context, FloatingIpMessages.NotTaken(other, ip.AddressIn(context.Spec)!, context.Target.NodeName));
        }
    }

    private static async Task<FloatingIpUse> ReadAsync(StepContext context, ClusterMember node) =>
        FloatingIpUse.Parse(node.HostName, await context.FetchAsync(ReadUse, node));

    private async Task<bool> PeerHoldsAsync(StepContext context)
    {
        // A master that the plan replaces shares the address until it leaves, and so does a worker that hands it over.
        var nodes = context.Spec with { Members = [.. context.Masters, .. context.Spec.Workers] };
        var peers = ip.NodesIn(nodes).UnionBy(context.HostsOf(ip.Name), m => m.HostId);
        foreach (var peer in peers.Where(m => m.HostId != context.Target.HostId))
        {
            try
            {
                if ((await ReadAsync(context, peer)).HoldsAsMember)
                {
                    return true;
                }
            }
            catch (HostException)
            {
                // A peer that the panel cannot reach has not learned of the target either, so both would hold the address.
            }
        }

        return false;
    }

    private void ThrowIfAny(StepContext context, Message? obstacle)
    {
        if (obstacle is not null)
        {
            throw context.Failure(Title, obstacle, FailureKind.Configuration);
        }
    }
}
