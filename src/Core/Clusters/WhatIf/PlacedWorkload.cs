namespace ClusterPanel.Core.Clusters;

/// <summary>Where a workload has its pods, or one of its local volumes.</summary>
/// <param name="Kind">That of its controller. Pod if it has none, and PersistentVolumeClaim for a volume that no pod uses.</param>
/// <param name="Nodes">Names of the nodes, at least one.</param>
/// <param name="Volume">Name of the PersistentVolume, or the path of a hostPath volume. Null if this is about pods.</param>
public sealed record PlacedWorkload(string Kind, string Namespace, string Name, IReadOnlyList<string> Nodes, string? Volume = null);
