using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Preflight;

namespace ClusterPanel.Core.Tests.Preflight;

public sealed class PortsCheckTests
{
    [Fact]
    public void Judge_SomeListenersAreKnown_NamesEachProgramOnce()
    {
        var answer = FakeSessions.Ok("listener 2379 7 - etcd\nlistener 2380 7 - etcd\nlistener 6443 8 lb.service a b\nlistener 10250 x\n");
        var facts = Samples.Facts(1) with { ListeningPorts = [2379, 2380, 6443, 10250] };

        var result = new PortsCheck().Judge(
            new(Samples.Host(1), facts, NodeRole.ControlPlane, Samples.Package(), new(), []) { Listeners = PortListener.Parse(answer) }
        );

        Assert.Equal("2379: etcd (PID 7), 2380: etcd (PID 7), 6443: a b (PID 8), 10250", result.Measured);
        Assert.Matches(@"^etcd listens on 2379, 2380.* a b \(systemd unit lb.service\) listens on 6443.* on 10250", result.Fix!.English);
    }
}
