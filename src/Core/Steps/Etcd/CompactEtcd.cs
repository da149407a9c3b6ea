using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Etcd;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Steps;

/// <summary>
/// Removes old revisions from etcd after a verified snapshot. Works with a full database and without an API server. API servers do the same
/// every five minutes, but only for older revisions.
/// </summary>
internal sealed class CompactEtcd : IStep
{
    private static readonly ChangeCommand Compact = new("compact");

    public string Key => "compact-etcd";

    public Message Title => EtcdStepMessages.CompactEtcdTitle;

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target) =>
        [
            EtcdCommands.PlanMembers,
            EtcdCommands.PlanAlarms,
            Compact.Plan(
                EtcdStepMessages.CompactAfterSnapshot,
                ShellScript.Text(
                    "compact-etcd",
                    ("SNAPSHOT", EtcdText.Snapshot("before-freeing-space")),
                    ("MINUTES", EtcdText.SnapshotMinutes)
                ),
                minutes: 2 * EtcdCommands.SnapshotMinutes
            ),
        ];

    public async Task RunAsync(StepContext context)
    {
        // The members may have restarted a moment ago.
        await context.UntilAsync(
            new Wait(EtcdStepMessages.MajorityIsHealthy, TimeSpan.FromMinutes(5), EtcdStepMessages.MasterIsDown),
            async () =>
                await EtcdCommands.TryReadAsync(context, context.Target) is { } members
                    ? EtcdQuorum.WhyLost(members)
                    : EtcdStepMessages.EtcdIsUnresponsive
        );
        await EtcdCommands.AlarmsToEndAsync(context);
        await context.ChangeAsync(Compact);
    }
}
