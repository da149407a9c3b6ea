using ClusterPanel.Core.Kubernetes;

namespace ClusterPanel.Core.Changes;

/// <summary>A package to which a cluster can be upgraded.</summary>
/// <param name="PackageId">ID of the package.</param>
/// <param name="Version">Its version of Kubernetes.</param>
/// <param name="Hops">
/// IDs of the packages for <see cref="UpgradeCluster"/>, in order. The last one is <paramref name="PackageId"/>. Empty if there is an
/// obstacle.
/// </param>
/// <param name="Obstacle">Why the cluster cannot be upgraded to it, such as a missing package between the versions. Null if it can.</param>
/// <param name="Current">
/// The version that the cluster's configuration has. After an upgrade that failed, or one without the panel, this is not the stored one.
/// </param>
public sealed record UpgradeTarget(
    Guid PackageId,
    KubernetesVersion Version,
    IReadOnlyList<Guid> Hops,
    Message? Obstacle,
    KubernetesVersion Current
);
