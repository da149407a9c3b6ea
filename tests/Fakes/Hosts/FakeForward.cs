using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Tests.Fakes;

/// <summary>A connection to a port of this machine.</summary>
public sealed class FakeForward(int localPort) : IPortForward
{
    public int LocalPort => localPort;

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;
}
