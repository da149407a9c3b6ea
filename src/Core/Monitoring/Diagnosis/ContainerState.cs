namespace ClusterPanel.Core.Monitoring;

/// <summary>A container of a pod.</summary>
/// <param name="Running">True while it runs.</param>
/// <param name="ExitCode">How it ended. Null if it never did, or has been running for ten minutes since.</param>
/// <param name="ExitReason">Why it ended, such as <c>OOMKilled</c>, or empty.</param>
public sealed record ContainerState(string Name, bool Running, int? ExitCode, string ExitReason)
{
    /// <summary>False until it has started for the first time.</summary>
    public bool HasLog => Running || ExitCode is not null;
}
