namespace ClusterPanel.Core.Steps;

/// <summary>What a trial pod has shown. Without both texts, it has passed.</summary>
internal sealed record TrialResult
{
    public Message? Failure { get; init; }

    /// <summary>True if the failure is that the pod does not start.</summary>
    public bool HasNotStarted { get; init; }

    /// <summary>What could not be tested, and why.</summary>
    public Message? NotTested { get; init; }
}
