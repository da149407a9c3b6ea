using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Etcd;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Steps;

/// <summary>
/// Removes old revisions from etcd after a verified snapshot. Works with a full database and without an API server. API servers do the same
/// every five minutes, but only for older revisions.
/// </summary>
public sealed class CompactEtcd : IStep
{
    private const string CompactKey = "compact";

    /// <inheritdoc/>
    public string Key => "compact-etcd";

    /// <inheritdoc/>
    public Message Title => EtcdStepMessages.CompactEtcdTitle;

    /// <inheritdoc/>
    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target) =>
        [
            EtcdCommands.Command,
            EtcdCommands.Alarms,
            PlannedCommand.Change(
                CompactKey,
                EtcdStepMessages.CompactAfterSnapshot,
                ShellScript.Text(
                    "compact-etcd",
                    ("SNAPSHOT", EtcdText.Snapshot("before-freeing-space")),
                    ("MINUTES", EtcdText.SnapshotMinutes)
                )
            ) with
            {
                Timeout = 2 * EtcdCommands.SnapshotTime,
            },
        ];

    /// <inheritdoc/>
    public async Task RunAsync(StepContext context, CancellationToken cancellationToken)
    {
        // The members may have restarted a moment ago.
        await context.UntilAsync(
            new Wait(EtcdStepMessages.MajorityIsHealthy, TimeSpan.FromMinutes(5), EtcdStepMessages.MasterIsDown),
            async token =>
                await EtcdCommands.TryReadAsync(context, context.Target, token) is { } members
                    ? EtcdQuorum.WhyLost(members)
                    : EtcdStepMessages.EtcdIsUnresponsive,
            cancellationToken
        );
        await EtcdCommands.AlarmsToEndAsync(context, cancellationToken);
        await context.ChangeAsync(CompactKey, cancellationToken);
    }
}
