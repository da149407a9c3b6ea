namespace ClusterPanel.Core.Changes;

/// <summary>Cleans hosts that left the cluster without being cleaned.</summary>
/// <param name="ClusterId">ID of the cluster.</param>
/// <param name="HostIds">IDs of the hosts.</param>
public sealed record CleanHosts(Guid ClusterId, IReadOnlyCollection<Guid> HostIds) : ClusterChange(ClusterId)
{
    internal override ChangePlanner NewPlanner(PlannerServices services) => new CleanHostsPlanner();
}
