using ClusterPanel.Core.Clusters;

namespace ClusterPanel.Core.Plans;

/// <summary>What a take-over has found on the nodes of an adopted cluster.</summary>
/// <param name="Adopted">The cluster before the take-over, with its present members and version.</param>
/// <param name="ServerNames">The names in the API servers' certificates that the panel's would lack. Old kubeconfigs can use them.</param>
/// <param name="WithSwap">The hosts whose kubelet accepts swap.</param>
public sealed record FoundOnNodes(ClusterSpec Adopted, IReadOnlyList<string> ServerNames, IReadOnlyList<Guid> WithSwap);
