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
public sealed class EnterMaintenance : IStep<MaintenanceLimits>
{
    private const string CheckKey = "other-nodes";
    private const string CordonKey = "cordon";

    /// <summary>The annotation of a node that the panel has cordoned for a maintenance or an upgrade, and will uncordon.</summary>
    public const string Mark = "clusterpanel-cordoned";

    /// <inheritdoc/>
    public string Key => "enter-maintenance";

    /// <inheritdoc/>
    public Message Title => MaintenanceStepMessages.EnterMaintenanceTitle;

    /// <inheritdoc/>
    public MaintenanceLimits DefaultArguments(PlanInput input) => new();

    /// <inheritdoc/>
    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target, MaintenanceLimits arguments)
    {
        (string, object)[] limits =
        [
            ("KUBECTL", KubeadmText.Kubectl),
            ("NODE", target.NodeName),
            ("MOST", arguments.MaxUnavailable ?? int.MaxValue),
            ("STAY", string.Join(' ', arguments.StayCordoned)),
        ];
        return
        [
            ApiReady.Command(input.Spec.ApiServerPort),
            .. target.Role == NodeRole.ControlPlane && arguments.Uncordons ? [ReadMembers] : Array.Empty<PlannedCommand>(),
            PlannedCommand.Read(CheckKey, MaintenanceStepMessages.CheckOtherNodes, ShellScript.Text("unavailable-nodes", limits)) with
            {
                OnControlPlane = true,
                Input = MaintenanceStepMessages.SkippedNodes,
            },
            .. arguments.Cordons
                ?
                [
                    PlannedCommand.Change(
                        CordonKey,
                        MaintenanceStepMessages.CordonNode(target),
                        ShellScript.Text("cordon-for-maintenance", [.. limits, ("MARK", arguments.Uncordons ? $"{Mark}=true" : $"{Mark}-")])
                    ) with
                    {
                        OnControlPlane = true,
                        Input = MaintenanceStepMessages.SkippedNodes,
                    },
                ]
                : Array.Empty<PlannedCommand>(),
        ];
    }

    /// <inheritdoc/>
    public async Task RunAsync(StepContext context, CancellationToken cancellationToken)
    {
        if (context.Arguments<MaintenanceLimits>().Uncordons)
        {
            await WaitForOtherMastersAsync(context, cancellationToken);
        }

        var master = await context.HealthyControlPlaneAsync(cancellationToken);
        await context.UntilAsync(
            new Wait(MaintenanceStepMessages.OtherNodesAvailable, TimeSpan.FromMinutes(10), MaintenanceStepMessages.OtherNodesUnavailable),
            token => WhyNotAsync(context, master, token),
            cancellationToken
        );
    }

    /// <summary>Reads the etcd members on a master, for <see cref="WaitForOtherMastersAsync"/>.</summary>
    internal static PlannedCommand ReadMembers => EtcdCommands.Command with { OnControlPlane = true };

    /// <summary>Waits until etcd can do without the target, if it is one of several masters.</summary>
    /// <exception cref="CommandFailedException">The other members had no majority for five minutes.</exception>
    internal static async Task WaitForOtherMastersAsync(StepContext context, CancellationToken cancellationToken)
    {
        if (context.Target.Role != NodeRole.ControlPlane || context.Spec.ControlPlane.Count() == 1)
        {
            return;
        }

        var master = await context.HealthyControlPlaneAsync(cancellationToken);
        await context.UntilAsync(
            new Wait(MaintenanceStepMessages.OtherMastersHealthy, TimeSpan.FromMinutes(5), EtcdStepMessages.MasterIsDown),
            async token =>
                await EtcdCommands.TryReadAsync(context, master, token) is { } members
                    ? EtcdQuorum.WhyNotRestart(members, EtcdMemberList.Of(members, context.Target))
                    : EtcdStepMessages.EtcdIsUnresponsive,
            cancellationToken
        );
    }

    // Other hosts of the wave start at the same time. The change therefore checks the same again, behind the master's lock.
    private static async Task<Message?> WhyNotAsync(StepContext context, ClusterMember master, CancellationToken cancellationToken)
    {
        // No wait for them would end, and the user knows about them.
        var skipped = Encoding.ASCII.GetBytes(
            string.Join(' ', context.Spec.Members.Except(context.Members).Select(m => m.NodeName)) + '\n'
        );
        if (await context.TryReadAsync(CheckKey, cancellationToken, master, skipped) is { Succeeded: false } result)
        {
            return result.LastLine;
        }

        if (!context.Arguments<MaintenanceLimits>().Cordons)
        {
            return null;
        }

        try
        {
            await context.ChangeAsync(CordonKey, cancellationToken, master, skipped);
            return null;
        }
        catch (CommandFailedException e) when (e.ExitCode == 1)
        {
            return string.Join(' ', e.LastLines.TakeLast(1));
        }
    }
}
