using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Upgrades;

namespace ClusterPanel.Core.Steps;

/// <summary>Runs the upgrade checks on a host. Changes nothing.</summary>
public sealed class CheckHostForUpgrade : IStep
{
    /// <inheritdoc/>
    public string Key => "upgrade-check-host";

    /// <inheritdoc/>
    public Message Title => UpgradeStepMessages.CheckHostForUpgradeTitle;

    /// <inheritdoc/>
    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target) => HostChecks.Commands(input);

    /// <inheritdoc/>
    public async Task RunAsync(StepContext context, CancellationToken cancellationToken) =>
        await UpgradeFindings.ReportAsync(
            context,
            await HostChecks.CheckAsync(
                context.Input,
                context.Target,
                (key, token) => context.TryReadAsync(key, token),
                context.Time.GetUtcNow(),
                cancellationToken
            ),
            cancellationToken
        );
}
