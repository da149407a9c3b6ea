namespace ClusterPanel.Core.Monitoring;

/// <summary>The pods of something that other pods depend on.</summary>
/// <param name="Kind">What they provide.</param>
/// <param name="Wanted">How many should run.</param>
/// <param name="Ready">How many are ready.</param>
public sealed record SystemWorkload(SystemWorkloadKind Kind, int Wanted, int Ready)
{
    /// <summary>Node names of the members with a pod that is not ready, sorted. A pod can also be missing, or have no node.</summary>
    public IReadOnlyList<string> FailingNodes { get; init; } = [];

    /// <summary>Why one of the pods is not ready, or null.</summary>
    public PodFailure? Failure { get; init; }
}
