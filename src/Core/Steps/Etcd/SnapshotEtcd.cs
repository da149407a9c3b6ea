using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Etcd;

namespace ClusterPanel.Core.Steps;

/// <summary>
/// Checks before any change of a leaving master that etcd's quorum allows the removal, and saves a snapshot on a master that stays. If the
/// step refuses, nothing has changed.
/// </summary>
public sealed class SnapshotEtcd : IStep
{
    private const string DisarmKey = "disarm";

    /// <inheritdoc/>
    public string Key => "snapshot-etcd";

    /// <inheritdoc/>
    public Message Title => EtcdStepMessages.SnapshotEtcdTitle;

    /// <inheritdoc/>
    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target) =>
        [
            ApiReady.Command(input.Spec.ApiServerPort),
            EtcdCommands.Command with
            {
                OnControlPlane = true,
            },
            PlannedCommand.Change(
                "snapshot",
                EtcdStepMessages.SaveSnapshotOnStayingMaster,
                $"{EtcdText.Function}\n{EtcdText.Snapshot("before-leaving")}"
            ) with
            {
                OnControlPlane = true,
                Timeout = EtcdCommands.SnapshotTime,
            },
            EtcdCommands.Alarms with
            {
                OnControlPlane = true,
            },
            PlannedCommand.Change(DisarmKey, EtcdStepMessages.DisarmCorruptAlarm, $"{EtcdText.Function}\netcd alarm disarm") with
            {
                OnControlPlane = true,
            },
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
        await context.ChangeAsync("snapshot", cancellationToken, master);
        if ((await EtcdCommands.AlarmsAsync(context, master, cancellationToken)).Any(a => a.Name == EtcdAlarm.Corrupt && a.IsAbout(own)))
        {
            await context.ChangeAsync(DisarmKey, cancellationToken, master);
        }
    }
}
