namespace ClusterPanel.Core.Changes;

/// <summary>Tries on every node what applications need, and leaves nothing behind.</summary>
/// <param name="ClusterId">ID of the cluster.</param>
public sealed record TestCluster(Guid ClusterId) : ClusterChange(ClusterId)
{
    internal override ChangePlanner NewPlanner(PlannerServices services) => new TestClusterPlanner(services.Running);
}
