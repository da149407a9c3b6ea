using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Monitoring;

/// <summary>Configuration drift of a node.</summary>
/// <param name="What">A sentence for each difference.</param>
public sealed record NodeDrift(ClusterMember Node, IReadOnlyList<Message> What)
{
    /// <summary>True if a repair can correct the differences.</summary>
    public bool CanBeRepaired { get; init; } = true;

    /// <summary>The settings that fail their tests. Their texts begin <see cref="What"/>.</summary>
    internal IReadOnlyList<FailedPart> Causes { get; init; } = [];
}
