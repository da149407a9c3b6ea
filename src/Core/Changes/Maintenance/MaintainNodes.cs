using ClusterPanel.Core.Plans;

namespace ClusterPanel.Core.Changes;

/// <summary>Drains nodes, runs a command on their hosts, or restarts them: masters one at a time, then workers.</summary>
/// <param name="ClusterId">ID of the cluster.</param>
/// <param name="HostIds">IDs of the nodes' hosts.</param>
/// <param name="Work">What is done with each node.</param>
/// <param name="WorkersAtOnce">How many workers are maintained at once.</param>
/// <param name="MaxUnavailable">
/// How many nodes can be unavailable in total, including those that have failed, are not Ready or are cordoned. While there are more, no
/// other worker starts. Null if only the maintained workers may be unavailable, apart from those that were cordoned before.
/// </param>
public sealed record MaintainNodes(
    Guid ClusterId,
    IReadOnlyCollection<Guid> HostIds,
    MaintenanceWork Work,
    int WorkersAtOnce = 1,
    int? MaxUnavailable = null
) : ClusterChange(ClusterId)
{
    /// <summary>The maximum of <see cref="WorkersAtOnce"/>.</summary>
    public const int MaxWorkersAtOnce = 100;

    internal override ChangePlanner NewPlanner(PlannerServices services) => new MaintainNodesPlanner(services.Running, services.Health);
}
