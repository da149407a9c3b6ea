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
internal sealed class DeleteNode : IStep
{
    private const int HeldByFinalizer = 3;

    private static readonly ChangeCommand Delete = new("delete");
    private static readonly ChangeCommand ForgetEndpoint = new("forget-endpoint");

    public string Key => "delete-node";

    public Message Title => HostStepMessages.DeleteNodeTitle;

    public StageEffect Effect => StageEffect.DeletesNode;

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target) =>
        [
            ApiReady.Plan(input.Spec).OnAnyMaster(),
            .. NodeTwin.Plan(input, target),
            Delete.Plan(NodeStepMessages.DeleteNode(target), Script(target)).OnAnyMaster(),
            .. IsInClusterStatus(input.Spec, target) ? new[] { PlanForgetEndpoint(target) } : [],
            RegisterNode.PlanFindNode(target) with
            {
                Sentence = NodeStepMessages.CheckNodeDeleted,
            },
        ];

    public async Task RunAsync(StepContext context)
    {
        var master = await context.HealthyControlPlaneAsync();
        if (await NodeTwin.OwnsAsync(context, master))
        {
            return;
        }

        await context.UntilAsync(new Wait(NodeStepMessages.NodeDeletion, TimeSpan.FromMinutes(5), NodeStepMessages.FinalizerStays), () =>
            DeleteAsync(context, master)
        );
        if (IsInClusterStatus(context.Spec, context.Target))
        {
            await context.ChangeAsync(ForgetEndpoint, master);
        }

        await context.UntilAsync(
            new Wait(NodeStepMessages.NodeDeletion, TimeSpan.FromMinutes(1), NodeStepMessages.KubeletRegisteredAgain),
            async () => await context.ReadAsync(RegisterNode.FindNode, master) is { } node ? NodeStepMessages.NodeStillExists(node) : null
        );
    }

    /// <summary>Deletes the Node, and fails with the names of its finalizers if they keep it.</summary>
    public static string Script(ClusterMember target) => KubeadmText.NodeScript("delete-node", target, ("HELD", HeldByFinalizer));

    private static async Task<Message?> DeleteAsync(StepContext context, ClusterMember master)
    {
        try
        {
            await context.ChangeAsync(Delete, master);
            return null;
        }
        catch (CommandFailedException e) when (e.ExitCode == HeldByFinalizer)
        {
            return string.Join(' ', e.LastLines);
        }
    }

    private static bool IsInClusterStatus(ClusterSpec spec, ClusterMember target) =>
        target.Role == NodeRole.ControlPlane && spec.Version.Release.HasClusterStatus;

    // kubeadm join requests etcd's members from every API server in ClusterStatus, and would wait for one that no longer exists.
    private static PlannedCommand PlanForgetEndpoint(ClusterMember target) =>
        ForgetEndpoint
            .Plan(NodeStepMessages.RemoveFromClusterStatus(target), KubeadmText.NodeScript("forget-api-endpoint", target))
            .OnAnyMaster();
}
