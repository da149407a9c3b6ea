using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Upgrades;

namespace ClusterPanel.Core.Steps;

/// <summary>Runs the upgrade checks on a host. Changes nothing.</summary>
internal sealed class CheckHostForUpgrade : IStep
{
    public string Key => "upgrade-check-host";

    public Message Title => UpgradeStepMessages.CheckHostForUpgradeTitle;

    public StepImpact Impact => StepImpact.Prepares;

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target) => HostChecks.Commands(input, target);

    public async Task RunAsync(StepContext context) =>
        await UpgradeFindings.ReportAsync(
            context,
            await HostChecks.CheckAsync(context.Input, context.Target, command => context.TryReadAsync(command), context.Time.GetUtcNow())
        );
}
