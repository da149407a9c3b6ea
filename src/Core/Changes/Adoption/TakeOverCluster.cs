namespace ClusterPanel.Core.Changes;

/// <summary>Makes an adopted cluster an ordinary one of the panel.</summary>
/// <param name="ClusterId">ID of the cluster.</param>
/// <param name="VirtualIp">The virtual IP for the workers' load balancers, or null to let the panel choose it.</param>
/// <param name="PodSubnet">The range that the pod network uses, if kubeadm does not know it.</param>
public sealed record TakeOverCluster(Guid ClusterId, string? VirtualIp = null, string? PodSubnet = null) : ClusterChange(ClusterId)
{
    internal override ChangePlanner NewPlanner(PlannerServices services) => new TakeOverPlanner(services);
}
