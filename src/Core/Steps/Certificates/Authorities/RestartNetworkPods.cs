using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubeadm;

namespace ClusterPanel.Core.Steps;

/// <summary>Pods read the CA only at their start. Without the DNS and the network's pods, the owner could start no other again.</summary>
internal sealed class RestartNetworkPods : IStep
{
    private static readonly ChangeCommand Restart = new("restart");

    public string Key => "restart-network-pods";

    public Message Title => AuthorityMessages.RestartPodsTitle;

    public bool Restarts => true;

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target) =>
        [
            Restart.Plan(
                AuthorityMessages.RestartPods,
                ShellScript.Text("restart-network-pods", ("KUBECTL", KubeadmText.Kubectl)),
                minutes: 15
            ),
        ];

    public Task RunAsync(StepContext context) => context.ChangeAsync(Restart);
}
