using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Steps;

/// <summary>Configures kubectl for root on a master: the admin kubeconfig at its default path, and completion for bash.</summary>
public sealed class ConfigureKubectl : IStep
{
    /// <inheritdoc/>
    public string Key => "kubectl";

    /// <inheritdoc/>
    public Message Title => NodeStepMessages.ConfigureKubectlTitle;

    /// <inheritdoc/>
    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target) =>
        [
            PlannedCommand.Read("configured", HostStepMessages.CheckKubectl, ShellScript.Text("kubectl-state")),
            PlannedCommand.Change("configure", HostStepMessages.ConfigureKubectlForRoot, ShellScript.Text("configure-kubectl")),
        ];

    /// <inheritdoc/>
    public Task RunAsync(StepContext context, CancellationToken cancellationToken) =>
        CheckChangeVerify.RunAsync(context, "configured", "right", "configure", cancellationToken);
}
