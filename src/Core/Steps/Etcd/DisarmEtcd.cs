using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Steps;

/// <summary>Disarms the alarm NOSPACE, and verifies that etcd accepts writes again.</summary>
internal sealed class DisarmEtcd : IStep
{
    private static readonly ChangeCommand Disarm = new("disarm");

    public string Key => "disarm-etcd";

    public Message Title => EtcdStepMessages.DisarmEtcdTitle;

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target) =>
        [EtcdCommands.PlanAlarms, Disarm.Plan(EtcdStepMessages.DisarmNoSpaceAlarm, ShellScript.Text("disarm-etcd"))];

    public async Task RunAsync(StepContext context)
    {
        if ((await EtcdCommands.AlarmsToEndAsync(context)).Count == 0)
        {
            await context.SayAsync(EtcdStepMessages.NoAlarmIsActive);
            return;
        }

        await context.ChangeAsync(Disarm);
        if (await EtcdCommands.AlarmsToEndAsync(context) is { Count: > 0 } remaining)
        {
            throw context.Failure(EtcdStepMessages.AlarmReturned, EtcdStepMessages.DataExceedsQuota(remaining));
        }
    }
}
