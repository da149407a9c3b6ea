using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Kubernetes;

namespace ClusterPanel.Core.Steps;

/// <summary>
/// Deletes a Node. Up to Kubernetes 1.21, also removes the master from kubeadm's <c>ClusterStatus</c>. The cluster's garbage collection
/// deletes the Node's mirror pods and its Lease.
/// </summary>
public sealed class DeleteNode : IStep
{
    /// <inheritdoc/>
    public string Key => "delete-node";

    /// <inheritdoc/>
    public Message Title => HostStepMessages.DeleteNodeTitle;

    /// <inheritdoc/>
    public StageEffect Effect => StageEffect.DeletesNode;

    /// <inheritdoc/>
    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target) =>
        [
            ApiReady.Command(input.Spec.ApiServerPort),
            .. NodeTwin.Read(input, target),
            PlannedCommand.Change(
                "delete",
                NodeStepMessages.DeleteNode(target),
                $"{KubeadmText.Kubectl} delete node {target.NodeName} --ignore-not-found"
            ) with
            {
                OnControlPlane = true,
            },
            .. IsInClusterStatus(input.Spec, target) ? new[] { ForgetEndpoint(target) } : [],
            RegisterNode.Node(target) with
            {
                Sentence = NodeStepMessages.CheckNodeDeleted,
            },
        ];

    /// <inheritdoc/>
    public async Task RunAsync(StepContext context, CancellationToken cancellationToken)
    {
        var master = await context.HealthyControlPlaneAsync(cancellationToken);
        if (await NodeTwin.OwnsAsync(context, master, cancellationToken))
        {
            return;
        }

        await context.ChangeAsync("delete", cancellationToken, master);
        if (IsInClusterStatus(context.Spec, context.Target))
        {
            await context.ChangeAsync("forget-endpoint", cancellationToken, master);
        }

        await context.UntilAsync(
            new Wait(NodeStepMessages.NodeDeletion, TimeSpan.FromMinutes(1), NodeStepMessages.KubeletRegisteredAgain),
            async token =>
                await context.ReadAsync("node", token, master) is { Length: > 0 } node ? NodeStepMessages.NodeStillExists(node) : null,
            cancellationToken
        );
    }

    private static bool IsInClusterStatus(ClusterSpec spec, ClusterMember target) =>
        target.Role == NodeRole.ControlPlane && spec.Version.Release.HasClusterStatus;

    // kubeadm join requests etcd's members from every API server in ClusterStatus, and would wait for one that no longer exists.
    private static PlannedCommand ForgetEndpoint(ClusterMember target) =>
        PlannedCommand.Change(
            "forget-endpoint",
            NodeStepMessages.RemoveFromClusterStatus(target),
            ShellScript.Text("forget-api-endpoint", ("KUBECTL", KubeadmText.Kubectl), ("NODE", target.NodeName))
        ) with
        {
            OnControlPlane = true,
        };
}
