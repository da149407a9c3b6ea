namespace ClusterPanel.Core.Engine;

/// <summary>What a user can request from a running deployment.</summary>
public enum RequestKind
{
    /// <summary>Start no new work. Commands that run on hosts continue.</summary>
    Cancel,

    /// <summary>Start no new work, and stop the commands on hosts.</summary>
    Stop,

    /// <summary>Retry a failed attempt.</summary>
    Retry,

    /// <summary>Skip a host.</summary>
    Skip,

    /// <summary>Take over a host that belongs to another panel or cluster.</summary>
    TakeOver,

    /// <summary>Approve a deployment that another user has prepared.</summary>
    Approve,

    /// <summary>Start without waiting for the maintenance window.</summary>
    StartNow,
}
