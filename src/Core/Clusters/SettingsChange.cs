namespace ClusterPanel.Core.Clusters;

/// <summary>A change of a cluster's settings.</summary>
/// <param name="Before">What runs, with all edits by hand.</param>
/// <param name="After">What is wanted.</param>
public sealed record SettingsChange(ClusterSpec Before, ClusterSpec After)
{
    /// <summary>Components that are written again even if their settings stay, because no setting describes their edits.</summary>
    public IReadOnlyList<(string Node, string Component)> Rewritten { get; init; } = [];
}
