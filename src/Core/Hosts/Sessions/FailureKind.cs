namespace ClusterPanel.Core.Hosts;

/// <summary>How the panel reacts to a failure.</summary>
public enum FailureKind
{
    /// <summary>The panel does not retry, because the result would be the same.</summary>
    Permanent,

    /// <summary>The connection failed, or the host shut down. The panel retries with increasing pauses, up to a limit.</summary>
    Network,

    /// <summary>The host key, the authentication or sudo failed. The panel does not retry, because a user must change something.</summary>
    Authentication,

    /// <summary>A setting is wrong. The panel does not retry.</summary>
    Configuration,

    /// <summary>Another command blocks the host, or its disk is full. The panel waits, up to a limit.</summary>
    Busy,

    /// <summary>The host belongs to another panel or cluster. The panel does not retry. An administrator can take the host over.</summary>
    Foreign,
}
