namespace ClusterPanel.Core.Changes;

/// <summary>Lets the pods of CoreDNS run on at least two nodes, and leave a failed node soon.</summary>
/// <param name="ClusterId">ID of the cluster.</param>
public sealed record SpreadDns(Guid ClusterId) : ClusterChange(ClusterId)
{
    internal override ChangePlanner NewPlanner(PlannerServices services) => new SpreadDnsPlanner();
}
