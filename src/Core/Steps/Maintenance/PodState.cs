namespace ClusterPanel.Core.Steps;

/// <summary>What a pod is to a drain.</summary>
internal enum PodState
{
    /// <summary>No controller would create it again.</summary>
    Alone,
    Running,
    Ended,
    Terminating,

    /// <summary>The pod is deleted, and its grace period is over.</summary>
    Overdue,
}
