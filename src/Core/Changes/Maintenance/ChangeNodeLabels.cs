namespace ClusterPanel.Core.Changes;

/// <summary>Changes labels and taints of nodes. Others stay as they are.</summary>
/// <param name="ClusterId">ID of the cluster.</param>
/// <param name="HostIds">IDs of the nodes' hosts.</param>
/// <param name="Labels">The change, as <see cref="Kubernetes.NodeLabels"/> reads it.</param>
public sealed record ChangeNodeLabels(Guid ClusterId, IReadOnlyCollection<Guid> HostIds, string Labels) : ClusterChange(ClusterId)
{
    internal override ChangePlanner NewPlanner(PlannerServices services) => new ChangeNodeLabelsPlanner();
}
