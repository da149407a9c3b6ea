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
internal sealed class RemoveEtcdMember : IStep
{
    private static readonly ChangeCommand StopControlPlane = new("stop-control-plane");

    public string Key => "remove-etcd-member";

    public Message Title => EtcdStepMessages.RemoveEtcdMemberTitle;

    public StepPhase? PhaseIn(DeploymentKind kind) => StepPhase.Remove;

    public StageEffect Effect => StageEffect.RemovesEtcdMember;

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target) =>
        [
            ApiReady.Plan(input.Spec).OnAnyMaster(),
            EtcdCommands.PlanMembers.OnAnyMaster(),
            .. input.Spec.IsNotCleaned(target.HostId) ? Array.Empty<PlannedCommand>() : [PlanStop(input.Spec.ApiServerPort)],
            EtcdCommands.PlanRemoval(EtcdStepMessages.RemoveMemberAfterSnapshot),
        ];

    public async Task RunAsync(StepContext context)
    {
        var master = await context.HealthyControlPlaneAsync();
        var members = await EtcdCommands.ReadAsync(context, master);
        if (EtcdQuorum.Leaving(members, context.Target, context.Spec.ControlPlane) is not { } own)
        {
            await context.SayAsync(EtcdStepMessages.MasterHasNoMember);
            return;
        }

        EtcdCommands.ThrowIfNotRemovable(context, members, own);
        // Nothing runs on a master that is powered off, or that was reinstalled and joins again.
        if (!context.Spec.IsNotCleaned(context.Target.HostId) && !context.IsJoining(context.Target))
        {
            await context.ChangeAsync(StopControlPlane);
        }

        await context.ChangeAsync(EtcdCommands.RemoveMember, master, Encoding.ASCII.GetBytes(own.Id + "\n"));
        await context.UntilAsync(
            new Wait(EtcdStepMessages.RemainingMembersAreHealthy, TimeSpan.FromMinutes(5), EtcdStepMessages.MembersAreElectingLeader),
            async () =>
            {
                var remaining = await EtcdCommands.ReadAsync(context, master);
                return remaining.All(m => m.Id != own.Id) && remaining.Count(m => m.Healthy) >= EtcdQuorum.Majority(remaining.Count)
                    ? null
                    : EtcdMemberList.Describe(remaining);
            }
        );
    }

    // Without its etcd member, the API server would keep connections open that receive no data. When it stops, it closes them properly, and
    // their clients connect to other masters. It has received no new connections since it left the load balancers' lists.
    private static PlannedCommand PlanStop(int port) =>
        StopControlPlane.Plan(EtcdStepMessages.StopLeavingControlPlane, ShellScript.Text("stop-control-plane", ("PORT", port)), minutes: 4);
}
