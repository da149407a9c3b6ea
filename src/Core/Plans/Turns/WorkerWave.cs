namespace ClusterPanel.Core.Plans;

/// <summary>How many workers a plan changes together.</summary>
/// <param name="AtOnce">The maximum number of workers at once.</param>
/// <param name="MaxUnavailable">
/// How many nodes can be unavailable in total: these workers, and nodes that have failed, are not Ready or are cordoned.
/// </param>
/// <param name="MostFailed">How many workers can have failed while others still start.</param>
public sealed record WorkerWave(int AtOnce, int MaxUnavailable, int MostFailed = 0)
{
    private const int MostAtOnce = 20;

    internal static WorkerWave OneByOne { get; } = new(1, 1);

    /// <summary>A tenth of the workers, so that Services keep most of their pods while kubelets restart.</summary>
    internal static WorkerWave TenthOf(int workers)
    {
        var atOnce = Math.Clamp(workers / 10, 1, MostAtOnce);
        return new WorkerWave(atOnce, atOnce);
    }
}
