using System.Text;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Etcd;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Kubernetes;

namespace ClusterPanel.Core.Steps;

/// <summary>
/// Waits until the cluster can do without a node, and cordons it. The other etcd members must have a majority, unless the node is only
/// drained. For a worker, only a limited number of nodes may be unavailable. Nodes that were cordoned before stay so after the maintenance.
/// </summary>
internal sealed class EnterMaintenance : IStep<MaintenanceLimits>
{
    private static readonly ReadCommand CheckOtherNodes = new("other-nodes");
    private static readonly ChangeCommand Cordon = new("cordon");

    public string Key => "enter-maintenance";

    public Message Title => MaintenanceStepMessages.EnterMaintenanceTitle;

    public StepPhase? PhaseIn(DeploymentKind kind) => kind == DeploymentKind.UpgradeCluster ? StepPhase.UpgradeWorkers : null;

    public MaintenanceLimits DefaultArguments(PlanInput input) => new();

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target, MaintenanceLimits arguments)
    {
        (string, object)[] limits =
        [
            ("KUBECTL", KubeadmText.Kubectl),
            ("NODE", target.NodeName),
            ("MOST", arguments.MaxUnavailable ?? int.MaxValue),
            ("STAY", string.Join(' ', arguments.StayCordoned)),
        ];
        var mark = MaintenanceLimits.CordonMark + (arguments.Uncordons ? "=true" : "-");
        var skipped = MaintenanceStepMessages.SkippedNodes;
        var check = ShellScript.Text("unavailable-nodes", limits);
        var cordon = ShellScript.Text("cordon-for-maintenance", [.. limits, ("MARK", mark)]);
        return
        [
            ApiReady.Plan(input.Spec).OnAnyMaster(),
            .. target.Role == NodeRole.ControlPlane && arguments.Uncordons ? [PlanMembers] : Array.Empty<PlannedCommand>(),
            CheckOtherNodes.Plan(MaintenanceStepMessages.CheckOtherNodes, check, input: skipped).OnAnyMaster(),
            .. arguments.Cordons
                ? [Cordon.Plan(MaintenanceStepMessages.CordonNode(target), cordon, input: skipped).OnAnyMaster()]
                : Array.Empty<PlannedCommand>(),
        ];
    }

    public async Task RunAsync(StepContext context)
    {
        if (context.Arguments<MaintenanceLimits>().Uncordons)
        {
            await WaitForOtherMastersAsync(context);
        }

        var master = await context.HealthyControlPlaneAsync();
        await context.UntilAsync(
            new Wait(MaintenanceStepMessages.OtherNodesAvailable, TimeSpan.FromMinutes(10), MaintenanceStepMessages.OtherNodesUnavailable),
            () => WhyNotAsync(context, master)
        );
    }

    /// <summary>Reads the etcd members on a master, for <see cref="WaitForOtherMastersAsync"/>.</summary>
    public static PlannedCommand PlanMembers => EtcdCommands.PlanMembers.OnAnyMaster();

    /// <summary>Waits until etcd can do without the target, if it is one of several masters.</summary>
    /// <exception cref="CommandFailedException">The other members had no majority for five minutes.</exception>
    public static async Task WaitForOtherMastersAsync(StepContext context)
    {
        if (context.Target.Role != NodeRole.ControlPlane || context.Spec.ControlPlane.Count() == 1)
        {
            return;
        }

        var master = await context.HealthyControlPlaneAsync();
        await context.UntilAsync(
            new Wait(MaintenanceStepMessages.OtherMastersHealthy, TimeSpan.FromMinutes(5), EtcdStepMessages.MasterIsDown),
            async () =>
                await EtcdCommands.TryReadAsync(context, master) is { } members
                    ? EtcdQuorum.WhyNotRestart(members, EtcdMemberList.Of(members, context.Target))
                    : EtcdStepMessages.EtcdIsUnresponsive
        );
    }

    // Other hosts of the wave start at the same time. The change therefore checks the same again, behind the master's lock.
    private static async Task<Message?> WhyNotAsync(StepContext context, ClusterMember master)
    {
        // No wait for them would end, and the user knows about them.
        var skipped = Encoding.ASCII.GetBytes(
            string.Join(' ', context.Spec.Members.Except(context.Members).Select(m => m.NodeName)) + '\n'
        );
        if (await context.TryReadAsync(CheckOtherNodes, master, skipped) is { Succeeded: false } result)
        {
            return result.LastLine;
        }

        if (!context.Arguments<MaintenanceLimits>().Cordons)
        {
            return null;
        }

        try
        {
            await context.ChangeAsync(Cordon, master, skipped);
            return null;
        }
        catch (CommandFailedException e) when (e.ExitCode == 1)
        {
            return string.Join(' ', e.LastLines.TakeLast(1));
        }
    }
}
