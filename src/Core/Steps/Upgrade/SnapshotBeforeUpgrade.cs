using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Etcd;

namespace ClusterPanel.Core.Steps;

/// <summary>Saves a verified snapshot of etcd on a master before an upgrade. The next upgrade replaces it.</summary>
public sealed class SnapshotBeforeUpgrade : IStep
{
    /// <inheritdoc/>
    public string Key => "upgrade-snapshot";

    /// <inheritdoc/>
    public Message Title => UpgradeStepMessages.SnapshotBeforeUpgradeTitle;

    /// <inheritdoc/>
    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target) =>
        [
            EtcdCommands.Command,
            PlannedCommand.Change(
                "snapshot",
                UpgradeStepMessages.SaveSnapshot,
                $"{EtcdText.Function}\n{EtcdText.Snapshot("before-upgrade")}"
            ) with
            {
                Timeout = EtcdCommands.SnapshotTime,
            },
        ];

    /// <inheritdoc/>
    public async Task RunAsync(StepContext context, CancellationToken cancellationToken)
    {
        await EtcdCommands.HealthyAsync(context, cancellationToken);
        await context.ChangeAsync("snapshot", cancellationToken);
    }
}
