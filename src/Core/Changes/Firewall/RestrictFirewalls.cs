namespace ClusterPanel.Core.Changes;

/// <summary>Lets only members reach etcd, kubelet and pods, on the nodes whose firewall the panel has opened to everybody.</summary>
/// <param name="ClusterId">ID of the cluster.</param>
public sealed record RestrictFirewalls(Guid ClusterId) : ClusterChange(ClusterId)
{
    internal override ChangePlanner NewPlanner(PlannerServices services) => new RestrictFirewallsPlanner(services);
}
