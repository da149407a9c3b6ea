using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Tests.Steps;

public sealed class SnapshotEtcdTests
{
    private readonly StepBench _bench = new StepBench("snapshot-etcd", "h3").On("h1", "api-ready", "").On("h1", "alarms", "");

    [Fact]
    public void RunAsync_QuorumStays_SavesASnapshotOnAMasterThatStays()
    {
        _bench.On("h1", "members", Etcdctl.Members("h1", "h2", "h3")).Run();

        Assert.Equal(["h1 snapshot"], _bench.Changes);
    }

    // Until the alarm is disarmed, the cluster refuses the next changes: moving pods, deleting a Node, joining another master.
    [Theory]
    [InlineData("memberID:173 alarm:CORRUPT ", true)]
    [InlineData("alarm:CORRUPT ", true)]
    [InlineData("memberID:172 alarm:CORRUPT ", false)]
    [InlineData("memberID:173 alarm:NOSPACE ", false)]
    public void RunAsync_DataOfTheMemberAreInconsistent_DisarmsTheAlarm(string alarm, bool ended)
    {
        _bench.On("h1", "members", Etcdctl.Alarmed("CORRUPT", "h1", "h2", "h3")).On("h1", "alarms", alarm + "\n").Run();

        Assert.Equal(ended ? ["h1 snapshot", "h1 disarm"] : ["h1 snapshot"], _bench.Changes);
    }

    [Fact]
    public void RunAsync_PlanOfAnEarlierVersionCannotDisarm_KeepsTheAlarm()
    {
        _bench
            .StoredEarlier(c => c.Key is "alarms" or "disarm" ? null : c)
            .On("h1", "members", Etcdctl.Alarmed("CORRUPT", "h1", "h2", "h3"))
            .Run();

        Assert.Equal(["h1 snapshot"], _bench.Changes);
    }

    [Fact]
    public void RunAsync_AnotherMemberIsUnhealthy_IsRefusedBeforeAnythingChanges()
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

    [Fact]
    public void RunAsync_DiskOfThatMasterIsFull_Fails()
    {
        var e = _bench
            .On("h1", "members", Etcdctl.Members("h1", "h2", "h3"))
            .On("h1", "snapshot", FakeSessions.Result(1, "", "no space left on device\n"))
            .RunFails();

        Assert.Equal("h1", e.HostName);
    }
}
