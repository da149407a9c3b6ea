using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Tests.Steps;

/// <summary>The join of a second master has added an etcd member that does not start.</summary>
public sealed class SecondMasterQuorumTests
{
    private readonly StepBench _bench = JoinControlPlaneTests.Bench(Samples.NewVersion);

    [Fact]
    public void RunAsync_EtcdRestartWasInterrupted_IsCompletedFirst()
    {
        _bench.On("h2", "state", "partial", "absent").On("h1", "begins-anew", "yes").Run();

        Assert.Equal(["h1 begin-anew", "h1 remove-node", "h2 forget undo", "h2 undo"], _bench.Changes.Take(4));
    }

    [Fact]
    public void RunAsync_AnnouncedMemberCausedTheLossOfTheQuorum_RestartsEtcdAloneAndThenUndoes()
    {
        _bench.On("h2", "state", "partial", "absent").On("h1", "members", Etcdctl.Members("h1!", "h2?"), Etcdctl.Members("h1")).Run();

        Assert.Equal(
            [
                "h1 begin-anew",
                "h1 remove-node",
                "h2 forget undo",
                "h2 undo",
                "h2 forget join",
                "h2 point-elsewhere",
                "h2 copy-pki",
                "h1 token",
                "h2 join",
                "h2 final-line",
            ],
            _bench.Changes
        );
        Assert.Contains(_bench.Store.LogTexts, t => t.StartsWith("etcd on h1 has lost its quorum", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("h1!", "h2!")]
    [InlineData("h1!", "h2?", "h3!")]
    public void RunAsync_QuorumIsLostForAnotherReason_DoesNotChangeEtcd(params string[] members)
    {
        _bench.On("h2", "state", "partial").On("h1", "members", Etcdctl.Members(members)).RunFails();

        Assert.Empty(_bench.Changes);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    public void RunAsync_LastJoinCostsTheQuorum_RestoresItAndFailsWithTheErrorOfTheJoin(int exitCodeOfRestore)
    {
        var e = _bench
            .On("h2", "state", "absent")
            .On("h1", "members", Etcdctl.Members("h1"), Etcdctl.Members("h1"), Etcdctl.Members("h1!", "h2?"))
            .On("h2", "join", FakeSessions.Result(1, "", "error creating local etcd static pod manifest file\n"))
            .On("h1", "begin-anew", FakeSessions.Result(exitCodeOfRestore, "", ""))
            .RunFails();

        Assert.Contains("static pod manifest", e.Message, StringComparison.Ordinal);
        Assert.Equal(["h2 join", "h1 begin-anew"], _bench.Changes.TakeLast(2));
    }

    [Fact]
    public void AfterStopAsync_JoinHasCostTheQuorum_RestoresItAndPointsTheNameToItself()
    {
        _bench.On("h1", "members", Etcdctl.Members("h1!", "h2?")).AfterStop();

        Assert.Equal(["h1 begin-anew", "h2 final-line"], _bench.Changes);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    public void AfterStopAsync_RestoreFails_PointsTheNameToItselfAndReportsTheRestore(int exitCodeOfPointing)
    {
        _bench.On("h2", "final-line", FakeSessions.Result(exitCodeOfPointing, "", ""));
        _bench.On("h1", "members", Etcdctl.Members("h1!", "h2?")).On("h1", "begin-anew", FakeSessions.Result(1, "", "etcd did not stop\n"));

        var e = Assert.Throws<CommandFailedException>(_bench.AfterStop);

        Assert.Contains("etcd did not stop", e.Message, StringComparison.Ordinal);
        Assert.Equal(["h1 begin-anew", "h2 final-line"], _bench.Changes);
    }

    [Theory]
    [InlineData("h1")]
    [InlineData("h1", "h2")]
    [InlineData("h1", "h2?")]
    [InlineData("h1!", "h2!")]
    public void AfterStopAsync_JoinHasNotCostTheQuorum_DoesNotChangeEtcd(params string[] members)
    {
        _bench.On("h1", "members", Etcdctl.Members(members)).AfterStop();

        Assert.Equal(["h2 final-line"], _bench.Changes);
    }
}
