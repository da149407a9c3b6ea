namespace ClusterPanel.Core.Changes;

/// <summary>Cleans every host of the cluster. The cluster does not exist afterwards.</summary>
/// <param name="ClusterId">ID of the cluster.</param>
/// <param name="LeaveOut">
/// IDs of unreachable hosts to skip. They are listed as not cleaned, and can be cleaned when they respond again.
/// </param>
public sealed record ResetCluster(Guid ClusterId, IReadOnlyCollection<Guid> LeaveOut) : ClusterChange(ClusterId)
{
    internal override ChangePlanner NewPlanner(PlannerServices services) => new ResetClusterPlanner(services);
}
