using System.Text.Json.Serialization;

namespace ClusterPanel.Core.Clusters;

/// <summary>
/// What the panel has found of a cluster that another tool has made. The spec of such a cluster has no package, and its settings describe
/// only the networks, so the panel must neither install anything on its hosts nor compare them with the settings.
/// </summary>
/// <param name="Maker">Name of that tool.</param>
/// <param name="Endpoint">Host and port of the API server in the administrator's kubeconfig.</param>
public sealed record AdoptedCluster(string Maker, string Endpoint)
{
    /// <summary>The address of the one master to which the endpoint's name pointed at the adoption, or null.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? NamedMaster { get; init; }
}
