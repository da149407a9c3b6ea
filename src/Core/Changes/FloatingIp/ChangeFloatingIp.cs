namespace ClusterPanel.Core.Changes;

/// <summary>Sets, changes or removes the floating IP of a cluster's API.</summary>
/// <param name="ClusterId">ID of the cluster.</param>
/// <param name="Address">The address, or null to remove it.</param>
public sealed record ChangeFloatingIp(Guid ClusterId, string? Address) : ClusterChange(ClusterId)
{
    internal override ChangePlanner NewPlanner(PlannerServices services) => new ChangeFloatingIpPlanner(services);
}
