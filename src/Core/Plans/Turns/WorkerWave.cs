namespace ClusterPanel.Core.Plans;

/// <summary>How many workers a plan changes together.</summary>
/// <param name="AtOnce">The maximum number of workers at once.</param>
/// <param name="MaxUnavailable">
/// How many nodes can be unavailable in total: these workers, and nodes that have failed, are not Ready or are cordoned.
/// </param>
/// <param name="MostFailed">How many workers can have failed while others still start.</param>
public sealed record WorkerWave(int AtOnce, int MaxUnavailable, int MostFailed = 0);
