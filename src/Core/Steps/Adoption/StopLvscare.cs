using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Steps;

/// <summary>
/// Ends Sealos's load balancer before the panel's begins. lvscare rewrites its IPVS service every five seconds, and would bring back
/// masters that the panel has taken out. It leaves the service in the kernel, so the virtual IP keeps working in between.
/// </summary>
internal sealed class StopLvscare : IStep
{
    private static readonly CheckCommand IsGone = new("lvscare");
    private static readonly ChangeCommand Stop = new("stop-lvscare");

    public string Key => "stop-lvscare";

    public Message Title => TakeOverMessages.StopLvscareTitle;

    public StepPhase? PhaseIn(DeploymentKind kind) => StepPhase.OfNextStage;

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target) =>
        [
            IsGone.Plan(TakeOverMessages.CheckLvscare, ShellScript.Text("lvscare-state")),
            Stop.Plan(TakeOverMessages.StopLvscare, ShellScript.Text("stop-lvscare"), minutes: 3),
        ];

    public Task RunAsync(StepContext context) => context.EnsureAsync(IsGone, Stop);
}
