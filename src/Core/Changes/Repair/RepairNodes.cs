namespace ClusterPanel.Core.Changes;

/// <summary>Repairs nodes: kernel settings, hosts file, container runtime, kubelet, load balancer and registration.</summary>
/// <param name="ClusterId">ID of the cluster.</param>
/// <param name="HostIds">IDs of the nodes' hosts.</param>
public sealed record RepairNodes(Guid ClusterId, IReadOnlyCollection<Guid> HostIds) : ClusterChange(ClusterId)
{
    internal override ChangePlanner NewPlanner(PlannerServices services) => new RepairNodesPlanner(services);
}
