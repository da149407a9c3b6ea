using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Upgrades;

namespace ClusterPanel.Core.Steps;

/// <summary>Runs the upgrade checks that concern the whole cluster, on one master. Changes nothing.</summary>
internal sealed class CheckClusterForUpgrade : IStep<ClusterCheck>
{
    public string Key => "upgrade-check-cluster";

    public Message Title => UpgradeStepMessages.CheckClusterForUpgradeTitle;

    public StepPhase? PhaseIn(DeploymentKind kind) => StepPhase.Check;

    public StepImpact Impact => StepImpact.Prepares;

    public ClusterCheck DefaultArguments(PlanInput input) => new(EtcdUpdate.In(input.Package.Manifest) is not null);

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target, ClusterCheck arguments) =>
        ClusterChecks.Commands(input.Spec, input.Spec.Version.Minor - 1);

    public async Task RunAsync(StepContext context) =>
        await UpgradeFindings.ReportAsync(
            context,
            await ClusterChecks.CheckAsync(
                context.Input,
                [.. context.Members],
                context.Target,
                context.Commands,
                context.Arguments<ClusterCheck>().UpdatesEtcd ? EtcdUpdate.In(context.Input.Package.Manifest) : null,
                command => context.TryReadAsync(command)
            )
        );
}
