namespace ClusterPanel.Core.Changes;

/// <summary>Restores etcd from the most recent data after a permanent loss of its quorum. The other masters leave the cluster.</summary>
/// <param name="ClusterId">ID of the cluster.</param>
public sealed record RecoverEtcd(Guid ClusterId) : ClusterChange(ClusterId)
{
    internal override ChangePlanner NewPlanner(PlannerServices services) => new RecoverEtcdPlanner(services);
}
