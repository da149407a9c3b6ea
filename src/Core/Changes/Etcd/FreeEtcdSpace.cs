namespace ClusterPanel.Core.Changes;

/// <summary>Removes old revisions from etcd's database, defragments one master at a time, and disarms the alarm NOSPACE.</summary>
/// <param name="ClusterId">ID of the cluster.</param>
public sealed record FreeEtcdSpace(Guid ClusterId) : ClusterChange(ClusterId)
{
    internal override ChangePlanner NewPlanner(PlannerServices services) => new FreeEtcdSpacePlanner(services.Health);
}
