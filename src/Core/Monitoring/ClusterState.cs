using ClusterPanel.Core.Clusters;

namespace ClusterPanel.Core.Monitoring;

/// <summary>The nodes of a running cluster.</summary>
/// <param name="Nodes">The nodes, sorted by name.</param>
/// <param name="Through">Name of the master whose API server responded.</param>
/// <param name="ReadAt">When the nodes were read.</param>
public sealed record ClusterState(IReadOnlyList<NodeState> Nodes, string Through, DateTimeOffset ReadAt)
{
    /// <summary>DNS, the pod network and kube-proxy, once each, as far as the cluster has them. Null if unknown.</summary>
    public IReadOnlyList<SystemWorkload>? Workloads { get; init; }

    /// <summary>When they were last read: the earliest possible time if all attempts have failed, and null before the first.</summary>
    public DateTimeOffset? WorkloadsAt { get; init; }

    /// <summary>The master that has responded, or else the first. Another one may be down, and would delay a plan.</summary>
    public ClusterMember RespondingMaster(ClusterSpec spec) => spec.ControlPlane.MaxBy(m => m.HostName == Through)!;
}
