using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Kubeadm;

namespace ClusterPanel.Core.Steps;

/// <summary>
/// Checks whether a Node belongs to the member that leaves, or to another one with the same node name (<see cref="ClusterSpec.TwinOf"/>).
/// </summary>
internal static class NodeTwin
{
    private static readonly ReadCommand<string[]> Addresses = new("whose", line => line.Split(' '));

    /// <summary>Reads the Node's address. Empty if there is no such member.</summary>
    public static IReadOnlyList<PlannedCommand> Plan(PlanInput input, ClusterMember target) =>
        input.Spec.TwinOf(target) is { } twin
            ? [Addresses.Plan(NodeStepMessages.CheckOwnerOfNode(twin), KubeadmText.NodeScript("node-address", target)).OnAnyMaster()]
            : [];

    /// <summary>True if the Node belongs to the other member. Logs that it is skipped.</summary>
    public static async Task<bool> OwnsAsync(StepContext context, ClusterMember master)
    {
        // A host that this plan adds has no Node yet.
        if (
            context.Spec.TwinOf(context.Target) is not { } twin
            || context.IsJoining(twin)
            || !(await context.ReadAsync(Addresses, master)).Contains(twin.Address)
        )
        {
            return false;
        }

        await context.SayAsync(NodeStepMessages.NodeBelongsToTwin(twin));
        return true;
    }
}
