namespace ClusterPanel.Core.Clusters;

/// <summary>A change of a cluster's settings.</summary>
/// <param name="Before">What runs, with the edits by hand that are kept.</param>
/// <param name="After">What is wanted.</param>
public sealed record SettingsChange(ClusterSpec Before, ClusterSpec After)
{
    /// <summary>Components that are written again even if their settings stay, such as those whose edits are reverted.</summary>
    public IReadOnlyList<(string Node, string Component)> Rewritten { get; init; } = [];

    /// <summary>The masters that must learn to decrypt Secrets before any master encrypts them.</summary>
    public IReadOnlyList<ClusterMember> WithoutKey { get; init; } = [];

    /// <summary>The unchanged settings that no node gets again, because nodes have newer ones.</summary>
    public IReadOnlyList<PullSetting> LeftAlone { get; init; } = [];

    /// <summary>True if an upgrade has stopped before all masters had the new version.</summary>
    public bool IsUpgrading { get; init; }

    /// <summary>True if the API servers can store Secrets in another way afterwards.</summary>
    public bool RewritesSecrets { get; init; }
}
