using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Tests.Steps;

public sealed class RelaxEtcdProbesTests
{
    private const string Full = "memberID:171 alarm:NOSPACE \n";
    private static readonly CommandResult NotReady = FakeSessions.Result(1, "[-]etcd failed\n", "");
    private readonly StepBench _bench = new StepBench("etcd-probes", "h1").On("h1", "api-ready", NotReady);

    [Fact]
    public void RunAsync_ProbesFailOnAlarms_AreChangedAndEtcdIsRestarted()
    {
        _bench
            .On("h1", "members", Etcdctl.Members("h1", "h2", "h3"))
            .On("h1", "alarms", "")
            .On("h1", "probes", "strict 4711\n", "relaxed 4711\n", "relaxed\n", "relaxed 4712\n")
            .Run();

        Assert.Equal(["h1 relax"], _bench.Changes);
        Assert.Equal(4, _bench.Did.Count(d => d == "h1 probes"));
    }

    [Theory]
    [InlineData(false, 4)]
    [InlineData(true, 0)]
    public void RunAsync_ApiServerWasReady_WaitsUntilItIsAgain(bool storedEarlier, int checks)
    {
        _bench
            .On("h1", "members", Etcdctl.Members("h1", "h2", "h3"))
            .On("h1", "alarms", "")
            .On("h1", "probes", "strict 4711\n", "relaxed 4712\n")
            .On("h1", "api-ready", FakeSessions.Ok(""), NotReady, NotReady, FakeSessions.Ok(""));

        (storedEarlier ? _bench.Without("api-ready") : _bench).Run();

        Assert.Equal(checks, _bench.Did.Count(d => d == "h1 api-ready"));
    }

    [Fact]
    public void RunAsync_ProbesIgnoreAlarms_ChangesNothing()
    {
        _bench.On("h1", "members", Etcdctl.Members("h1", "h2", "h3")).On("h1", "probes", "relaxed 4711\n").Run();

        Assert.Empty(_bench.Changes);
    }

    [Fact]
    public void RunAsync_AnotherMemberIsUnhealthy_DoesNotRestartEtcd()
    {
        var e = _bench
            .On("h1", "members", Etcdctl.Members("h1", "h2!", "h3"))
            .On("h1", "alarms", "")
            .On("h1", "probes", "strict 4711\n")
            .RunFails();

        Assert.Contains("h2 unhealthy", e.Message, StringComparison.Ordinal);
        Assert.Empty(_bench.Changes);
    }

    // kubelet restarts them one after the other, and would also restart this one.
    [Fact]
    public void RunAsync_AnotherMemberIsUnhealthyDuringAnAlarm_DoesNotWaitForIt()
    {
        _bench
            .On("h1", "members", Etcdctl.Members("h1", "h2!", "h3"))
            .On("h1", "alarms", Full)
            .On("h1", "probes", "strict 4711\n", "relaxed 4712\n")
            .Run();

        Assert.Equal(["h1 relax"], _bench.Changes);
    }

    [Fact]
    public void RunAsync_QuorumNeedsTheNextMasters_ContinuesAfterAMinute()
    {
        _bench
            .On("h1", "members", Etcdctl.Members("h1!", "h2!", "h3!"))
            .On("h1", "alarms", "")
            .On("h1", "probes", "strict\n", "relaxed 4712\n")
            .Run();

        Assert.Equal(["h1 relax"], _bench.Changes);
        Assert.InRange(_bench.Seconds, 60, 90);
    }
}
