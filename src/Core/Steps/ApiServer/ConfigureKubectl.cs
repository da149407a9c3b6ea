using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Steps;

/// <summary>Configures kubectl for root on a master: the admin kubeconfig at its default path, and completion for bash.</summary>
internal sealed class ConfigureKubectl : IStep
{
    private static readonly CheckCommand IsConfigured = new("configured");
    private static readonly ChangeCommand Configure = new("configure");

    public string Key => "kubectl";

    public Message Title => NodeStepMessages.ConfigureKubectlTitle;

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target) =>
        [
            IsConfigured.Plan(HostStepMessages.CheckKubectl, ShellScript.Text("kubectl-state")),
            Configure.Plan(HostStepMessages.ConfigureKubectlForRoot, ShellScript.Text("configure-kubectl")),
        ];

    public Task RunAsync(StepContext context) => context.EnsureAsync(IsConfigured, Configure);
}
