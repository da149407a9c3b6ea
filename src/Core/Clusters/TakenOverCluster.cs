namespace ClusterPanel.Core.Clusters;

/// <summary>What remains of another tool in a cluster that the panel has taken over.</summary>
/// <param name="Maker">Name of that tool.</param>
/// <param name="Endpoint">The earlier endpoint, which old kubeconfigs still name.</param>
/// <param name="Balancers">
/// The owner's programs on the nodes that serve this endpoint, such as keepalived. Empty if a load balancer elsewhere does. Null if it is a
/// master's own address, or the name that the panel's load balancer now serves instead of lvscare.
/// </param>
public sealed record TakenOverCluster(string Maker, string Endpoint, IReadOnlyList<string>? Balancers);
