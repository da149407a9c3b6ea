using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Upgrades;

namespace ClusterPanel.Core.Steps;

/// <summary>Names the edits of a master's static pods that an upgrade loses, and fails for encryption at rest. Changes nothing.</summary>
internal sealed class CheckStaticPodsForUpgrade : IStep
{
    public string Key => "upgrade-check-static-pods";

    public Message Title => UpgradeStepMessages.CheckStaticPodsForUpgradeTitle;

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target) => [StaticPodCheck.Command(input.Spec, target)];

    public async Task RunAsync(StepContext context) =>
        await UpgradeFindings.ReportAsync(
            context,
            [await StaticPodCheck.CheckAsync(context.Target, command => context.TryReadAsync(command))]
        );
}
