using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Packages;

namespace ClusterPanel.Core.Steps;

/// <summary>
/// Puts right what the restored data says about nodes, and restarts kube-proxy, DNS and the pod network, which still know the later state.
/// The step's arguments are the nodes of the backup that have left, or that will join again.
/// </summary>
internal sealed class ReconcileRestored : IStep<IReadOnlyList<ClusterMember>>
{
    private static readonly ChangeCommand Mark = new("mark");
    private static readonly ChangeCommand Forget = new("forget-nodes");
    private static readonly ChangeCommand RestartPods = new("restart-pods");

    public string Key => "reconcile-restored";

    public Message Title => RestoreStepMessages.ReconcileRestoredTitle;

    public IReadOnlyList<ClusterMember> DefaultArguments(PlanInput input) => [];

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target, IReadOnlyList<ClusterMember> arguments) =>
        [
            ApiReady.Plan(input.Spec),
            RegisterNode.PlanFindNode(target) with
            {
                OnControlPlane = false,
            },
            Mark.Plan(NodeStepMessages.MarkAsMaster(target), MarkScript(input.Spec, target)),
            Forget.Plan(RestoreStepMessages.ForgetNodes, ForgetScript(input.Spec, arguments), minutes: 2 + arguments.Count),
            RestartPods.Plan(
                RestoreStepMessages.RestartSystemPods,
                ShellScript.Text("restart-system-pods", ("KUBECTL", KubeadmText.Kubectl)),
                minutes: 10
            ),
        ];

    public async Task RunAsync(StepContext context)
    {
        await context.UntilAsync(ApiReady.ForOwn, ApiReady.Check);

        // First, so that the pods of the deleted Nodes do not move to a new master.
        if (context.IsJoining(context.Target))
        {
            await RegisterNode.UntilRegisteredAsync(context, context.Target, TimeSpan.FromMinutes(3));
            await context.ChangeAsync(Mark);
        }

        await context.ChangeAsync(Forget);
        await context.ChangeAsync(RestartPods);
    }

    // Up to Kubernetes 1.21, kubeadm finds the masters in its ClusterStatus.
    private static string MarkScript(ClusterSpec spec, ClusterMember target) =>
        RegisterNode.MarkScript(spec, target)
        + (spec.Version.Release.HasClusterStatus ? '\n' + ShellScript.Text("enter-cluster-status", ("ROOT", HostDirectories.Root)) : "");

    private static string ForgetScript(ClusterSpec spec, IReadOnlyList<ClusterMember> gone) =>
        string.Join(
            '\n',
            gone.Where(m => m.Role == NodeRole.ControlPlane && spec.Version.Release.HasClusterStatus)
                .Select(m => $"(\n{KubeadmText.NodeScript("forget-api-endpoint", m)}\n)")
                .Prepend(
                    ShellScript.Text(
                        "forget-nodes",
                        ("NODES", string.Join(' ', gone.Select(m => m.NodeName))),
                        ("KUBECTL", KubeadmText.Kubectl)
                    )
                )
        );
}
