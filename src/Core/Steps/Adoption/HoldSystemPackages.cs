using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Steps;

/// <summary>Keeps apt and dnf from replacing Kubernetes' programs, which only the panel's upgrades change from now on.</summary>
internal sealed class HoldSystemPackages : IStep
{
    private static readonly CheckCommand AreHeld = new("held");
    private static readonly ChangeCommand Hold = new("hold");

    public string Key => "hold-system-packages";

    public Message Title => TakeOverMessages.HoldTitle;

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target) =>
        [
            AreHeld.Plan(TakeOverMessages.CheckHold, ShellScript.Text("packages-held")),
            Hold.Plan(TakeOverMessages.Hold, ShellScript.Text("hold-packages")),
        ];

    public Task RunAsync(StepContext context) => context.EnsureAsync(AreHeld, Hold);
}
