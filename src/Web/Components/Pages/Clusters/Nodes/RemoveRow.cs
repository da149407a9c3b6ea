using ClusterPanel.Core.Clusters;

namespace ClusterPanel.Web.Components.Pages.Clusters;

/// <summary>A row in the table of nodes to remove.</summary>
public sealed class RemoveRow(ClusterMember member)
{
    public ClusterMember Member => member;

    public bool Chosen { get; set; }

    /// <summary>True while the panel checks whether the host responds.</summary>
    public bool Checking { get; set; }

    public bool Responds { get; set; }

    /// <summary>Why the host does not respond, or null.</summary>
    public string? Error { get; set; }

    /// <summary>True if the user declares that the host is powered off.</summary>
    public bool PoweredOff { get; set; }

    /// <summary>True if the plan needs no more information about the host.</summary>
    public bool Decided => Responds || (Error is not null && PoweredOff);
}
