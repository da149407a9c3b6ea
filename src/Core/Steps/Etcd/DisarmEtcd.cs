using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Etcd;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Steps;

/// <summary>Disarms the alarm NOSPACE, and verifies that etcd accepts writes again.</summary>
public sealed class DisarmEtcd : IStep
{
    private const string DisarmKey = "disarm";

    /// <inheritdoc/>
    public string Key => "disarm-etcd";

    /// <inheritdoc/>
    public Message Title => EtcdStepMessages.DisarmEtcdTitle;

    /// <inheritdoc/>
    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target) =>
        [EtcdCommands.Alarms, PlannedCommand.Change(DisarmKey, EtcdStepMessages.DisarmNoSpaceAlarm, ShellScript.Text("disarm-etcd"))];

    /// <inheritdoc/>
    public async Task RunAsync(StepContext context, CancellationToken cancellationToken)
    {
        if ((await EtcdCommands.AlarmsToEndAsync(context, cancellationToken)).Count == 0)
        {
            await context.SayAsync(EtcdStepMessages.NoAlarmIsActive, cancellationToken);
            return;
        }

        await context.ChangeAsync(DisarmKey, cancellationToken);
        if (await EtcdCommands.AlarmsToEndAsync(context, cancellationToken) is { Count: > 0 } remaining)
        {
            throw new CommandFailedException(
                context.Target.HostName,
                EtcdStepMessages.AlarmReturned,
                1,
                EtcdStepMessages.DataExceedsQuota(remaining)
            );
        }
    }
}
