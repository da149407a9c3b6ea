namespace ClusterPanel.Core.Changes;

/// <summary>Updates the pod network that the panel has installed, from a package of the cluster's version of Kubernetes.</summary>
/// <param name="ClusterId">ID of the cluster.</param>
/// <param name="PackageId">ID of the package, or null for the cluster's.</param>
public sealed record UpdatePodNetwork(Guid ClusterId, Guid? PackageId) : ClusterChange(ClusterId)
{
    internal override ChangePlanner NewPlanner(PlannerServices services) => new UpdatePodNetworkPlanner(services);
}
