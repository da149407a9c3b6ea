using ClusterPanel.Core.Hosts;
using Renci.SshNet;

namespace ClusterPanel.Infrastructure.Ssh;

/// <inheritdoc cref="IPortForward"/>
internal sealed class SshPortForward(SshLease lease, ForwardedPortLocal forward) : IPortForward
{
    // SSH.NET blocks a thread for every connection to the port. The panel makes one at a time.
    private readonly PoolThreads _thread = new(1);
    private int _disposed;

    public int LocalPort { get; } = (int)forward.BoundPort;

    public ValueTask DisposeAsync()
    {
        if (Interlocked.Exchange(ref _disposed, 1) == 0)
        {
            lease.Connection.Forwarding.Stop(forward);
            lease.Dispose();
            _thread.Dispose();
        }

        return ValueTask.CompletedTask;
    }
}
