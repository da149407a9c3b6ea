namespace ClusterPanel.Core.Tests.Steps;

public sealed class RestoreEtcdTests
{
    private readonly StepBench _bench = new StepBench("restore-etcd", "h1").On("h1", "unfinished", "no").On("h1", "api-ready", "");

    [Fact]
    public void RunAsync_QuorumIsLost_RestoresAndWaitsForTheApi()
    {
        _bench.On("h1", "members", Etcdctl.Members("h1!", "h2!", "h3!"), Etcdctl.Members("h1")).Run();

        Assert.Equal(["h1 restore"], _bench.Changes);
        Assert.Equal("h1 api-ready", _bench.Did[^1]);
    }

    [Fact]
    public void RunAsync_IsTheOnlyHealthyMember_ChangesNothing()
    {
        _bench.On("h1", "members", Etcdctl.Members("h1")).Run();

        Assert.Empty(_bench.Changes);
    }

    [Fact]
    public void RunAsync_WasInterrupted_IsCompleted()
    {
        _bench.On("h1", "unfinished", "yes").On("h1", "members", Etcdctl.Members("h1")).Run();

        Assert.Equal(["h1 restore"], _bench.Changes);
    }

    [Fact]
    public void RunAsync_RestoreFails_FailsWithItsOutput()
    {
        var e = _bench
            .On("h1", "members", Etcdctl.Members("h1!", "h2!", "h3!"))
            .On("h1", "restore", FakeSessions.Result(1, "", "etcd does not start\n"))
            .RunFails();

        Assert.Contains("etcd does not start", e.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void RunAsync_OthersAreStillMembers_Fails()
    {
        var e = _bench.On("h1", "members", Etcdctl.Members("h1", "h2", "h3")).RunFails();

        Assert.Contains("it is not the only member, or it is unhealthy", e.Message, StringComparison.Ordinal);
    }
}
