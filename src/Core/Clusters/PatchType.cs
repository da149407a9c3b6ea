namespace ClusterPanel.Core.Clusters;

/// <summary>The types of <c>kubectl patch</c>.</summary>
public enum PatchType
{
    /// <summary>A strategic merge patch.</summary>
    Strategic,

    /// <summary>A JSON merge patch (RFC 7386).</summary>
    Merge,

    /// <summary>A JSON patch (RFC 6902).</summary>
    Json,
}
