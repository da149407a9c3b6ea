using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Steps;

/// <summary>
/// Disables what nodes cannot have, now and at every boot. kubelet refuses to start with swap (failSwapOn, the default). Entries in fstab
/// are commented out with a mark, so that they can be restored, and swap that systemd finds itself is masked.
/// </summary>
internal sealed class DisableSwap : IStep
{
    private static readonly CheckCommand IsOff = new("swap", expected: "off");
    private static readonly ChangeCommand TurnOff = new("swap-off");

    public string Key => "swap-off";

    public Message Title => HostStepMessages.DisableSwapTitle;

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target) =>
        [
            IsOff.Plan(HostStepMessages.CheckSwap, ShellScript.Text("swap-state")),
            TurnOff.Plan(HostStepMessages.DisableSwap, ShellScript.Text("swap-off")),
        ];

    public Task RunAsync(StepContext context) => context.EnsureAsync(IsOff, TurnOff);
}
