using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Etcd;

namespace ClusterPanel.Core.Steps;

/// <summary>
/// Checks before any change of a leaving master that etcd's quorum allows the removal, and saves a snapshot on a master that stays. If the
/// step refuses, nothing has changed.
/// </summary>
internal sealed class SnapshotEtcd : IStep
{
    private static readonly ChangeCommand Disarm = new("disarm");

    public string Key => "snapshot-etcd";

    public Message Title => EtcdStepMessages.SnapshotEtcdTitle;

    public StepPhase? PhaseIn(DeploymentKind kind) =>
        kind is DeploymentKind.ReplaceMaster or DeploymentKind.RebuildNode ? StepPhase.Remove : null;

    public StepImpact Impact => StepImpact.Prepares;

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target) =>
        [
            ApiReady.Plan(input.Spec).OnAnyMaster(),
            EtcdCommands.PlanMembers.OnAnyMaster(),
            EtcdCommands.PlanSnapshot(EtcdStepMessages.SaveSnapshotOnStayingMaster, "before-leaving").OnAnyMaster(),
            EtcdCommands.PlanAlarms.OnAnyMaster(),
            Disarm.Plan(EtcdStepMessages.DisarmCorruptAlarm, $"{EtcdText.Function}\netcd alarm disarm").OnAnyMaster(),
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
        await context.ChangeAsync(EtcdCommands.SaveSnapshot, master);
        if ((await EtcdCommands.AlarmsAsync(context, master)).Any(a => a.Name == EtcdAlarm.Corrupt && a.IsAbout(own)))
        {
            await context.ChangeAsync(Disarm, master);
        }
    }
}
