using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Steps;

/// <summary>Starts a master's control plane with the prepared data. All masters that have it must start together.</summary>
internal sealed class StartRestored : IStep
{
    private static readonly ChangeCommand Start = new("start");
    private static readonly ChangeCommand Tidy = new("tidy");

    public string Key => "start-restored";

    public Message Title => RestoreStepMessages.StartRestoredTitle;

    public StepPhase? PhaseIn(DeploymentKind kind) => StepPhase.Restore;

    public bool Restarts => true;

    public StepImpact Impact => StepImpact.ReplacesControlPlane;

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target) =>
        [
            Start.Plan(
                RestoreStepMessages.StartControlPlane,
                ShellScript.Text("start-restored", ("WORK", PrepareRestoredData.Work)),
                minutes: 3
            ),
            EtcdCommands.PlanMembers,
            Tidy.Plan(RestoreStepMessages.TidyEtcd, ShellScript.Text("tidy-restored-etcd")),
            ApiReady.Plan(input.Spec),
        ];

    public async Task RunAsync(StepContext context)
    {
        await context.ChangeAsync(Start);
        await EtcdCommands.HealthyAsync(context);
        await context.ChangeAsync(Tidy);
        await context.UntilAsync(RestoreEtcd.ForTheApi, ApiReady.Check);
    }
}
