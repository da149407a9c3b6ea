using ClusterPanel.Core.Clusters;

namespace ClusterPanel.Web.Components.Pages.Clusters;

/// <summary>A row in the table of hosts to reset.</summary>
public sealed class ResetRow(ClusterMember member)
{
    public ClusterMember Member => member;

    /// <summary>Changes to undo, or null until the host is checked.</summary>
    public IReadOnlyList<string>? Left { get; set; }

    /// <summary>Why the host cannot be checked, or null.</summary>
    public string? Error { get; set; }

    public bool Skipped { get; set; }
}
