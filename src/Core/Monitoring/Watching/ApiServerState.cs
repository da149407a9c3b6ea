namespace ClusterPanel.Core.Monitoring;

/// <summary>How an API server responds to a request for <c>/readyz</c>.</summary>
public enum ApiServerState
{
    /// <summary>No host that the panel reaches could send the request.</summary>
    Unknown,

    /// <summary>The API server is ready.</summary>
    Ready,

    /// <summary>The API server says that it is not ready.</summary>
    NotReady,

    /// <summary>The API server refuses connections, or does not respond in time.</summary>
    Silent,
}
