using ClusterPanel.Core.Clusters;

namespace ClusterPanel.Core.Edits;

/// <summary>What a plan does about edits by hand.</summary>
/// <param name="Spec">The cluster with the kept edits as settings.</param>
public sealed record EditHandling(ClusterSpec Spec)
{
    /// <summary>How the cluster differs from <see cref="Spec"/> at planning. Null if no node can be compared.</summary>
    internal IReadOnlyList<Difference>? Known { get; init; }

    /// <summary>What kubeadm's ConfigMaps get.</summary>
    internal IReadOnlyList<MapValue> Values { get; init; } = [];

    /// <summary>The edits that are reverted, or whose loss is accepted.</summary>
    internal IReadOnlyList<Difference> Undone { get; init; } = [];

    /// <summary>Names the edits for the user, or null.</summary>
    internal Message? Notice { get; init; }
}
