using System.Text.Json.Serialization;

namespace ClusterPanel.Core.Clusters;

/// <summary>A secret part of a cluster's settings. Specs and plans contain only its ID.</summary>
/// <param name="Id">Identifies the content within the cluster. Empty until the request is planned.</param>
public sealed record ClusterSecret(string Id)
{
    /// <summary>The content, until it is stored.</summary>
    [JsonIgnore]
    public byte[]? Content { get; init; }

    /// <summary>A secret that a user has given, or that was read from a host.</summary>
    public static ClusterSecret Of(byte[] content) => new("") { Content = content };
}
