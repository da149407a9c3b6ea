namespace ClusterPanel.Core.Changes;

/// <summary>Keeps hosts that left the cluster without being cleaned from taking its floating IPs.</summary>
/// <param name="ClusterId">ID of the cluster.</param>
/// <param name="HostIds">IDs of the hosts.</param>
public sealed record SwitchOffFloatingIps(Guid ClusterId, IReadOnlyCollection<Guid> HostIds) : ClusterChange(ClusterId)
{
    internal override ChangePlanner NewPlanner(PlannerServices services) => new SwitchOffFloatingIpsPlanner(services);
}
