using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Plans;

/// <summary>Changes labels and taints of nodes.</summary>
public static class ChangeNodeLabelsPlan
{
    /// <summary>Computes the plan.</summary>
    /// <param name="input">The cluster with the new labels and taints.</param>
    /// <param name="labels">The change, as <see cref="Kubernetes.NodeLabels"/> reads it.</param>
    public static Plan Build(PlanInput input, IReadOnlyList<ClusterMember> nodes, string labels)
    {
        var plan = new PlanBuilder(input);
        plan.Run(new SetNodeLabels(), labels).On(nodes);
        return plan.Build(PlanMessages.ChangeNodeLabels(nodes, input.Spec));
    }
}
