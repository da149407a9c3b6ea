using ClusterPanel.Core.Clusters;

namespace ClusterPanel.Core.Steps;

/// <summary>The arguments of <see cref="CheckEdits"/>.</summary>
/// <param name="Settings">The settings with the kept edits, without members and patches.</param>
/// <param name="Places">Where the cluster differed from them when it was planned.</param>
/// <param name="IsUpgrade">True in an upgrade, which keeps what kubeadm's ConfigMaps have.</param>
internal sealed record KnownEdits(ClusterSpec Settings, IReadOnlyList<string> Places, bool IsUpgrade)
{
    /// <summary>The new settings without members, which a node can have in part when it is checked again. Null in an upgrade.</summary>
    public ClusterSpec? Wanted { get; init; }
}
