using System.Text.Json.Serialization;

namespace ClusterPanel.Core.Clusters;

/// <summary>What remains of another tool in a cluster that the panel has taken over.</summary>
/// <param name="Maker">Name of that tool.</param>
/// <param name="Endpoint">The earlier endpoint, which old kubeconfigs still name.</param>
/// <param name="Balancers">
/// The owner's programs on the nodes that serve this endpoint, such as keepalived. Empty if a load balancer elsewhere does. Null if it is a
/// master's own address or name, or the name that the panel's load balancer now serves instead of lvscare.
/// </param>
public sealed record TakenOverCluster(string Maker, string Endpoint, IReadOnlyList<string>? Balancers)
{
    /// <summary>The address of the one master to which the endpoint's name pointed, or null.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? NamedMaster { get; init; }

    /// <summary>
    /// True if the pod network hands out addresses itself. With a Pod CIDR, kubeadm would let the controller manager allocate ranges.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool KubeadmLacksPodSubnet { get; init; }
}
