namespace ClusterPanel.Core.Engine;

/// <summary>The status of a step on a host, derived from its attempts.</summary>
public enum StepStatus
{
    /// <summary>The step has not started.</summary>
    Pending,

    /// <summary>The step is running.</summary>
    Running,

    /// <summary>The step has observed its postcondition.</summary>
    Succeeded,

    /// <summary>A user skipped the host.</summary>
    Skipped,

    /// <summary>The step failed. The attempt contains the details.</summary>
    Failed,

    /// <summary>A user stopped the deployment.</summary>
    Canceled,
}
