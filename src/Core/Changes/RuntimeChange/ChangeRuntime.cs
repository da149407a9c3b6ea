namespace ClusterPanel.Core.Changes;

/// <summary>Moves the nodes of a cluster from Docker to containerd, one after the other.</summary>
/// <param name="ClusterId">ID of the cluster.</param>
/// <param name="DrainMinutes">How long a drain waits for PodDisruptionBudgets and slow pods. Null for the default.</param>
public sealed record ChangeRuntime(Guid ClusterId, int? DrainMinutes = null) : ClusterChange(ClusterId)
{
    internal override ChangePlanner NewPlanner(PlannerServices services) => new ChangeRuntimePlanner(services);
}
