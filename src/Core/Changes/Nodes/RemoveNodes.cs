using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Changes;

/// <summary>Removes masters and workers from a cluster.</summary>
/// <param name="ClusterId">ID of the cluster.</param>
/// <param name="MasterHostIds">IDs of the leaving masters, in this order.</param>
/// <param name="WorkerHostIds">IDs of the leaving workers.</param>
/// <param name="PoweredOff">IDs of those that are powered off. They are listed as not cleaned.</param>
/// <param name="Drain">How the nodes are drained.</param>
public sealed record RemoveNodes(
    Guid ClusterId,
    IReadOnlyList<Guid> MasterHostIds,
    IReadOnlyList<Guid> WorkerHostIds,
    IReadOnlyCollection<Guid> PoweredOff,
    DrainOptions Drain
) : ClusterChange(ClusterId)
{
    internal override ChangePlanner NewPlanner(PlannerServices services) => new RemoveNodesPlanner(services.Running, services.Leaving);
}
