using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Tests.Fakes;

/// <summary>A connection to a server of the test. Virtual time stands still while it is open, however slow the machine is.</summary>
internal sealed class TimelessForward(int localPort) : IPortForward
{
    private readonly Action _release = Virtual.Hold();

    public int LocalPort => localPort;

    public ValueTask DisposeAsync()
    {
        _release();
        return ValueTask.CompletedTask;
    }
}
