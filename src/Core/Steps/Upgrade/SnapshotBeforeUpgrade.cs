using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;

namespace ClusterPanel.Core.Steps;

/// <summary>Saves a verified snapshot of etcd on a master before an upgrade. The next upgrade replaces it.</summary>
internal sealed class SnapshotBeforeUpgrade : IStep
{
    public string Key => "upgrade-snapshot";

    public Message Title => UpgradeStepMessages.SnapshotBeforeUpgradeTitle;

    public StepPhase? PhaseIn(DeploymentKind kind) => StepPhase.BackUp;

    public StepImpact Impact => StepImpact.Prepares;

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target) =>
        [EtcdCommands.PlanMembers, EtcdCommands.PlanSnapshot(UpgradeStepMessages.SaveSnapshot, "before-upgrade")];

    public async Task RunAsync(StepContext context)
    {
        await EtcdCommands.HealthyAsync(context);
        await context.ChangeAsync(EtcdCommands.SaveSnapshot);
    }
}
