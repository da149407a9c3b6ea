using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Upgrades;

namespace ClusterPanel.Core.Steps;

/// <summary>Names the edits of a master's static pods that an upgrade loses, and fails for encryption at rest. Changes nothing.</summary>
public sealed class CheckStaticPodsForUpgrade : IStep
{
    /// <inheritdoc/>
    public string Key => "upgrade-check-static-pods";

    /// <inheritdoc/>
    public Message Title => UpgradeStepMessages.CheckStaticPodsForUpgradeTitle;

    /// <inheritdoc/>
    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target) => [StaticPodCheck.Command(input.Spec, target)];

    /// <inheritdoc/>
    public async Task RunAsync(StepContext context, CancellationToken cancellationToken) =>
        await UpgradeFindings.ReportAsync(
            context,
            [await StaticPodCheck.CheckAsync(context.Target, (key, token) => context.TryReadAsync(key, token), cancellationToken)],
            cancellationToken
        );
}
