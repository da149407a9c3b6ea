using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Steps;

/// <summary>
/// Disables what nodes cannot have, now and at every boot. kubelet refuses to start with swap (failSwapOn, the default). Entries in fstab
/// are commented out with a mark, so that they can be restored, and swap that systemd finds itself is masked.
/// </summary>
public sealed class DisableSwap : IStep
{
    /// <inheritdoc/>
    public string Key => "swap-off";

    /// <inheritdoc/>
    public Message Title => HostStepMessages.DisableSwapTitle;

    /// <inheritdoc/>
    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target) =>
        [
            PlannedCommand.Read("swap", HostStepMessages.CheckSwap, ShellScript.Text("swap-state")),
            PlannedCommand.Change("swap-off", HostStepMessages.DisableSwap, ShellScript.Text("swap-off")),
        ];

    /// <inheritdoc/>
    public Task RunAsync(StepContext context, CancellationToken cancellationToken) =>
        CheckChangeVerify.RunAsync(context, "swap", "off", "swap-off", cancellationToken);
}
