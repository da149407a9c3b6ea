namespace ClusterPanel.Core.Hosts;

/// <summary>A TCP port that is forwarded over SSH until it is disposed.</summary>
public interface IPortForward : IAsyncDisposable
{
    /// <summary>The local port on 127.0.0.1.</summary>
    int LocalPort { get; }
}
