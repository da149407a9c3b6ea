using ClusterPanel.Core.Clusters;

namespace ClusterPanel.Core.Monitoring;

/// <summary>The API of a running cluster, over SSH forwarding through any master that responds.</summary>
public interface IClusterApi
{
    /// <summary>Reads the current nodes.</summary>
    /// <exception cref="Hosts.HostUnreachableException">No master responded. The message contains the error of each.</exception>
    Task<ClusterState> ReadAsync(Cluster cluster, CancellationToken cancellationToken);

    /// <summary>Reads <see cref="ClusterState.Workloads"/>. Null if no master tells them.</summary>
    Task<IReadOnlyList<SystemWorkload>?> ReadWorkloadsAsync(Cluster cluster, CancellationToken cancellationToken);

    /// <summary>Reads whether the control plane does its work. Null if no master tells it.</summary>
    Task<ClusterWork?> ReadWorkAsync(Cluster cluster, CancellationToken cancellationToken);

    /// <summary>Reads the current configuration.</summary>
    /// <exception cref="Hosts.HostUnreachableException">No master responded. The message contains the error of each.</exception>
    Task<RunningConfiguration> ReadConfigurationAsync(Cluster cluster, CancellationToken cancellationToken);

    /// <summary>Reads the labels and taints of all nodes by name, as <see cref="Kubernetes.NodeLabel"/> writes them.</summary>
    /// <exception cref="Hosts.HostUnreachableException">No master responded. The message contains the error of each.</exception>
    Task<IReadOnlyDictionary<string, IReadOnlyList<string>>> ReadLabelsAsync(Cluster cluster, CancellationToken cancellationToken);

    /// <summary>Reads all nodes, PersistentVolumes and pods, in pages. That is too expensive to repeat without a user's request.</summary>
    /// <exception cref="Hosts.HostException">A page could not be read, or all of them take too long.</exception>
    Task<PodPlacement> ReadPlacementAsync(Cluster cluster, CancellationToken cancellationToken);

    /// <summary>Reads the volumes that are bound to a node by their affinity. It lists no pods.</summary>
    /// <exception cref="Hosts.HostException">A page could not be read, or all of them take too long.</exception>
    Task<IReadOnlyList<NodeVolume>> ReadVolumesAsync(Cluster cluster, CancellationToken cancellationToken);

    /// <summary>Cordons or uncordons a node. Does nothing if the Node does not exist.</summary>
    /// <exception cref="Hosts.HostUnreachableException">No master responded. The message contains the error of each.</exception>
    Task SetSchedulableAsync(Cluster cluster, string node, bool schedulable, CancellationToken cancellationToken);
}
