namespace ClusterPanel.Core.Changes;

/// <summary>Changes the quota of etcd's database. Restarts etcd on one master at a time.</summary>
/// <param name="ClusterId">ID of the cluster.</param>
/// <param name="QuotaGiB">The new quota in GiB.</param>
public sealed record ChangeEtcdQuota(Guid ClusterId, int QuotaGiB) : ClusterChange(ClusterId)
{
    internal override ChangePlanner NewPlanner(PlannerServices services) => new ChangeEtcdQuotaPlanner(services.Running, services.Health);
}
