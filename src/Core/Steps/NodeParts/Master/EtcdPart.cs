using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Etcd;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubernetes;

namespace ClusterPanel.Core.Steps;

/// <summary>A master's etcd answers its health check. Its remedy is a restart, unless the quorum needs it.</summary>
internal sealed class EtcdPart : NodePart
{
    public override string Key => "etcd";

    public override Message Name => "etcd";

    public override bool RebuildCanHelp => true;

    public override TimeSpan Recovery => TimeSpan.FromMinutes(1);

    /// <summary>The members as any master reports them, or null. The target is asked last, because it may hang.</summary>
    public static async Task<IReadOnlyList<EtcdMember>?> ReadMembersAsync(StepContext context)
    {
        foreach (var master in context.Masters.OrderBy(m => m.HostId == context.Target.HostId))
        {
            if (await EtcdCommands.TryReadAsync(context, master) is { } members)
            {
                return members;
            }
        }

        return null;
    }

    /// <summary>A member that is not healthy has no vote to lose.</summary>
    public static void ThrowIfQuorumNeedsTarget(StepContext context, IReadOnlyList<EtcdMember> members)
    {
        if (EtcdMemberList.Of(members, context.Target) is { Healthy: true } own && EtcdQuorum.WhyNotRestart(members, own) is { } why)
        {
            throw context.Failure(NodePartMessages.RestartRefused, why, FailureKind.Configuration);
        }
    }

    public override bool IsOn(ClusterSpec spec, ClusterMember node) => node.Role == NodeRole.ControlPlane;

    public override string Test(ClusterSpec spec, ClusterMember node) => ShellScript.Text("test-etcd");

    public override PartFault? Explain(string word, string details) => word == "silent" ? new(NodePartMessages.DoesNotRespond(Name)) : null;

    public override IReadOnlyList<PlannedCommand> PlanRemedy(ClusterSpec spec, ClusterMember node) =>
        [EtcdCommands.PlanMembers, ControlPlanePart.PlanRestart(Remedy, "etcd")];

    public override async Task RemedyAsync(StepContext context, IReadOnlyList<PartFault> faults)
    {
        ThrowIfQuorumNeedsTarget(context, await ReadMembersAsync(context) ?? []);
        await context.ChangeAsync(Remedy);
    }
}
