using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubeadm;

namespace ClusterPanel.Core.Steps;

/// <summary>Waits until kube-proxy has restarted with its new configuration on all nodes.</summary>
internal sealed class AwaitKubeProxy : IStep
{
    private static readonly ReadCommand IsReady = new("rollout");

    public string Key => "await-kube-proxy";

    public Message Title => TakeOverMessages.AwaitProxyTitle;

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target) =>
        [IsReady.Plan(TakeOverMessages.CheckProxy, ShellScript.Text("kube-proxy-ready", ("KUBECTL", KubeadmText.Kubectl)))];

    public Task RunAsync(StepContext context) =>
        context.UntilAsync(
            new Wait(
                TakeOverMessages.ProxyReady,
                TimeSpan.FromSeconds(300 + (20 * context.Spec.Members.Count)),
                TakeOverMessages.ProxyRestarts
            ),
            IsReady
        );
}
