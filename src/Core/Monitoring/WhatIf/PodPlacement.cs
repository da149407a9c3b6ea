using ClusterPanel.Core.Clusters;

namespace ClusterPanel.Core.Monitoring;

/// <summary>Where a cluster's pods and local volumes are. DaemonSets and static pods do not count as workloads.</summary>
/// <param name="Requests">The requests of each Node.</param>
/// <param name="DnsNodes">The ready nodes with a ready pod of the cluster's DNS.</param>
/// <param name="Workloads">Each workload with the nodes of its ready pods. If none is ready, with those of the others.</param>
/// <param name="Volumes">Each local volume of a workload, with its node.</param>
public sealed record PodPlacement(
    IReadOnlyList<NodeRequests> Requests,
    IReadOnlyList<string> DnsNodes,
    IReadOnlyList<PlacedWorkload> Workloads,
    IReadOnlyList<PlacedWorkload> Volumes
)
{
    /// <summary>Each PersistentVolumeClaim that is bound to a local volume, with the nodes that have its data.</summary>
    public IReadOnlyList<PlacedWorkload> LocalClaims { get; init; } = [];

    /// <summary>Each PersistentVolume whose data is on one node, by node and claim.</summary>
    public IReadOnlyList<NodeVolume> NodeVolumes { get; init; } = [];

    /// <summary>The pods, as <c>NAMESPACE/NAME</c>, that a volume ties to their node.</summary>
    public IReadOnlyList<(string Pod, string Node)> TiedPods { get; init; } = [];

    /// <summary>Each workload with the nodes on which a drain would delete its owner's data in an emptyDir.</summary>
    public IReadOnlyList<PlacedWorkload> WithEmptyDir { get; init; } = [];
}
