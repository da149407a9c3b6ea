using ClusterPanel.Core.Clusters;

namespace ClusterPanel.Core.Engine;

/// <summary>Lets the end of a remedy ask the judge of health.</summary>
public interface IHealthVerdicts
{
    /// <summary>Reads the cluster anew. Returns the Degraded and Down findings about these nodes, or about parts that run there.</summary>
    /// <param name="spec">The cluster after the remedy, which its record does not have yet.</param>
    Task<IReadOnlyList<RemainingFinding>> ReadAsync(
        Guid clusterId,
        ClusterSpec spec,
        IReadOnlyList<ClusterMember> nodes,
        CancellationToken cancellationToken
    );
}
