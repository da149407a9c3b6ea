namespace ClusterPanel.Core.Monitoring;

/// <summary>The health of a cluster, as pages, the API, the history and the metrics show it.</summary>
/// <param name="Level">How well the cluster works.</param>
/// <param name="ReadAt">When the cluster was last read, or null if it has not been read yet.</param>
/// <param name="Findings">What is wrong, worst first.</param>
public sealed record HealthReport(HealthLevel Level, DateTimeOffset? ReadAt, IReadOnlyList<HealthFinding> Findings)
{
    /// <summary>The report of a cluster that has not been read yet, or that does not run yet. It is no reason for an alarm.</summary>
    public static HealthReport NotRead { get; } = new(HealthLevel.Unknown, null, []);

    internal HealthMemory Memory { get; init; } = new();
}
