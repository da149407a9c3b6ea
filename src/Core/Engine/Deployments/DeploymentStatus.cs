namespace ClusterPanel.Core.Engine;

/// <summary>The state of a deployment.</summary>
public enum DeploymentStatus
{
    /// <summary>A panel process will claim it.</summary>
    Queued,

    /// <summary>A panel process works on it, or will claim it after another one stopped.</summary>
    Running,

    /// <summary>All stages succeeded.</summary>
    Succeeded,

    /// <summary>A step failed. A retry continues the deployment.</summary>
    Failed,

    /// <summary>A user stopped it. The deployment can be resumed.</summary>
    Canceled,

    /// <summary>The deployment cannot continue without a user. The reason is stored with it.</summary>
    Interrupted,

    /// <summary>The deployment waits for an approval or its maintenance window, and then starts or continues by itself.</summary>
    Waiting,
}
