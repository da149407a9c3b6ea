using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Tests.Steps;

public sealed class RemoveEtcdMemberTests
{
    private readonly StepBench _bench = new StepBench("remove-etcd-member", "h3").On("h1", "api-ready", "");

    [Fact]
    public void RunAsync_QuorumStays_IsRemovedThroughAMasterThatStays()
    {
        _bench.On("h1", "members", Etcdctl.Members("h1", "h2", "h3"), Etcdctl.Members("h1", "h2")).Run();

        Assert.Equal(["h3 stop-control-plane", "h1 remove-member"], _bench.Changes);
        Assert.Equal("ad\n", _bench.Inputs["remove-member"]);
    }

    [Fact]
    public void RunAsync_LeavingMasterIsUnhealthy_IsRemoved()
    {
        _bench.On("h1", "members", Etcdctl.Members("h1", "h2", "h3!"), Etcdctl.Members("h1", "h2")).Run();

        Assert.Equal(["h3 stop-control-plane", "h1 remove-member"], _bench.Changes);
    }

    [Fact]
    public void RunAsync_PoweredOff_IsRemovedWithoutStoppingAnything()
    {
        var off = new StepBench("remove-etcd-member", "h3", spec =>
            spec with
            {
                NotCleaned = [.. spec.Members.Where(m => m.HostName == "h3")],
            }
        );

        off.On("h1", "api-ready", "").On("h1", "members", Etcdctl.Members("h1", "h2", "h3!"), Etcdctl.Members("h1", "h2")).Run();

        Assert.Equal(["h1 remove-member"], off.Changes);
    }

    // The plan removes the lost master and adds the same host again.
    [Fact]
    public void RunAsync_WasReinstalled_IsRemovedWithoutStoppingAnything()
    {
        _bench.Joining.Add(Samples.HostId(3));

        _bench.On("h1", "members", Etcdctl.Members("h1", "h2", "h3!"), Etcdctl.Members("h1", "h2")).Run();

        Assert.Equal(["h1 remove-member"], _bench.Changes);
    }

    [Fact]
    public void RunAsync_AnotherMemberIsUnhealthy_IsRefusedWithTheArithmetic()
    {
        var e = _bench.On("h1", "members", Etcdctl.Members("h1", "h2!", "h3")).RunFails();

        Assert.Equal(FailureKind.Configuration, e.Kind);
        Assert.Contains("Without it 1 of 2 members would be healthy, but 2 are required.", e.Message, StringComparison.Ordinal);
        Assert.Empty(_bench.Changes);
    }

    [Fact]
    public void RunAsync_NotAMember_ChangesNothing()
    {
        _bench.On("h1", "members", Etcdctl.Members("h1", "h2")).Run();

        Assert.Empty(_bench.Changes);
    }
}
