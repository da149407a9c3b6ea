using System.Text;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Etcd;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Steps;

/// <summary>
/// Removes a master's member from etcd through a healthy member that stays. Does so only if the quorum allows it, and after saving a
/// snapshot there. The leaving host can be unreachable.
/// </summary>
public sealed class RemoveEtcdMember : IStep
{
    private const string StopKey = "stop-control-plane";

    /// <inheritdoc/>
    public string Key => "remove-etcd-member";

    /// <inheritdoc/>
    public Message Title => EtcdStepMessages.RemoveEtcdMemberTitle;

    /// <inheritdoc/>
    public StageEffect Effect => StageEffect.RemovesEtcdMember;

    /// <inheritdoc/>
    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target) =>
        [
            ApiReady.Command(input.Spec.ApiServerPort),
            EtcdCommands.Command with
            {
                OnControlPlane = true,
            },
            .. input.Spec.IsNotCleaned(target.HostId) ? Array.Empty<PlannedCommand>() : [Stop(input.Spec.ApiServerPort)],
            EtcdCommands.RemoveMember(EtcdStepMessages.RemoveMemberAfterSnapshot),
        ];

    /// <inheritdoc/>
    public async Task RunAsync(StepContext context, CancellationToken cancellationToken)
    {
        var master = await context.HealthyControlPlaneAsync(cancellationToken);
        var members = await EtcdCommands.ReadAsync(context, master, cancellationToken);
        if (EtcdQuorum.Leaving(members, context.Target, context.Spec.ControlPlane) is not { } own)
        {
            await context.SayAsync(EtcdStepMessages.MasterHasNoMember, cancellationToken);
            return;
        }

        EtcdCommands.ThrowIfNotRemovable(context, members, own);
        // Nothing runs on a master that is powered off, or that was reinstalled and joins again.
        if (!context.Spec.IsNotCleaned(context.Target.HostId) && !context.IsJoining(context.Target))
        {
            await context.ChangeAsync(StopKey, cancellationToken);
        }

        await context.ChangeAsync(EtcdCommands.RemoveKey, cancellationToken, master, Encoding.ASCII.GetBytes(own.Id + "\n"));
        await context.UntilAsync(
            new Wait(EtcdStepMessages.RemainingMembersAreHealthy, TimeSpan.FromMinutes(5), EtcdStepMessages.MembersAreElectingLeader),
            async token =>
            {
                var remaining = await EtcdCommands.ReadAsync(context, master, token);
                return remaining.All(m => m.Id != own.Id) && remaining.Count(m => m.Healthy) >= EtcdQuorum.Majority(remaining.Count)
                    ? null
                    : EtcdMemberList.Describe(remaining);
            },
            cancellationToken
        );
    }

    // Without its etcd member, the API server would keep connections open that receive no data. When it stops, it closes them properly, and
    // their clients connect to other masters. It has received no new connections since it left the load balancers' lists.
    private static PlannedCommand Stop(int port) =>
        PlannedCommand.Change(
            StopKey,
            EtcdStepMessages.StopLeavingControlPlane,
            ShellScript.Text("stop-control-plane", ("PORT", port))
        ) with
        {
            Timeout = TimeSpan.FromMinutes(4),
        };
}
