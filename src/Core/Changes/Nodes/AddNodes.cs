using System.Collections.ObjectModel;

namespace ClusterPanel.Core.Changes;

/// <summary>Adds masters and workers to a cluster.</summary>
/// <param name="ClusterId">ID of the cluster.</param>
/// <param name="MasterHostIds">IDs of hosts that become masters, in the order in which they join.</param>
/// <param name="WorkerHostIds">IDs of hosts that become workers.</param>
public sealed record AddNodes(Guid ClusterId, IReadOnlyList<Guid> MasterHostIds, IReadOnlyList<Guid> WorkerHostIds)
    : ClusterChange(ClusterId)
{
    /// <summary>The addresses that other nodes use, by host ID, if the user has chosen them.</summary>
    public IReadOnlyDictionary<Guid, string> Addresses { get; init; } = ReadOnlyDictionary<Guid, string>.Empty;

    /// <summary>The labels and taints of the new nodes, by host ID, as <see cref="Kubernetes.NodeLabels"/> reads them.</summary>
    public IReadOnlyDictionary<Guid, string> Labels { get; init; } = ReadOnlyDictionary<Guid, string>.Empty;

    internal override ChangePlanner NewPlanner(PlannerServices services) => new AddNodesPlanner(services);
}
