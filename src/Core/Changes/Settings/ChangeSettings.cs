using ClusterPanel.Core.Clusters;

namespace ClusterPanel.Core.Changes;

/// <summary>Changes the settings of a running cluster. Edits by hand become settings, unless they are reverted.</summary>
/// <param name="ClusterId">ID of the cluster.</param>
/// <param name="Settings">The stored settings with the user's changes. Only those count that a running cluster can change.</param>
public sealed record ChangeSettings(Guid ClusterId, ClusterSettings Settings) : ClusterChange(ClusterId)
{
    /// <summary>IDs of the edits by hand to undo.</summary>
    public IReadOnlyList<string> Revert { get; init; } = [];

    /// <summary>The revision of the settings that the user has read, or null to overwrite any.</summary>
    public string? Revision { get; init; }

    internal override ChangePlanner NewPlanner(PlannerServices services) => new ChangeSettingsPlanner(services);
}
