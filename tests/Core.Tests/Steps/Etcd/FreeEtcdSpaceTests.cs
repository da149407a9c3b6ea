using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Tests.Steps;

/// <summary>The three steps that free space in etcd.</summary>
public sealed class FreeEtcdSpaceTests
{
    private const string Full = "memberID:171 alarm:NOSPACE \n";
    private const string Corrupt = "memberID:172 alarm:CORRUPT \n";
    private static readonly string Members = Etcdctl.Alarmed("NOSPACE", "h1", "h2", "h3");

    [Fact]
    public void Compact_DatabaseIsFull_SavesASnapshotFirst()
    {
        var bench = new StepBench("compact-etcd", "h1").On("h1", "members", Members).On("h1", "alarms", Full);

        bench.Run();

        Assert.Equal(["h1 compact"], bench.Changes);
    }

    [Fact]
    public void Compact_QuorumIsLost_ChangesNothing()
    {
        var bench = new StepBench("compact-etcd", "h1").On("h1", "members", Etcdctl.Members("h1", "h2!", "h3!")).Takes("h1", "members", 2);

        Assert.Contains("1 of 3 members is healthy", bench.RunFails().Message, StringComparison.Ordinal);
        Assert.Empty(bench.Changes);
    }

    [Fact]
    public void Compact_MembersHaveJustRestarted_WaitsForTheQuorum()
    {
        var bench = new StepBench("compact-etcd", "h1")
            .On("h1", "members", Etcdctl.Members("h1", "h2!", "h3!"), Members)
            .On("h1", "alarms", Full);

        bench.Run();

        Assert.Equal(["h1 compact"], bench.Changes);
    }

    // Its alarm would be disarmed together with the other one, and the inconsistency would be lost.
    [Theory]
    [InlineData("compact-etcd")]
    [InlineData("disarm-etcd")]
    public void Any_DataAreInconsistent_ChangesNothing(string step)
    {
        var bench = new StepBench(step, "h1").On("h1", "members", Members).On("h1", "alarms", Full + Corrupt);

        Assert.Equal(FailureKind.Configuration, bench.RunFails().Kind);
        Assert.Empty(bench.Changes);
    }

    [Fact]
    public void Defragment_MuchSpaceIsFree_IsDoneAndVerified()
    {
        var bench = new StepBench("defragment-etcd", "h1")
            .On("h1", "members", Members)
            .On("h1", "status", Status(2100, 100), Status(101, 100));

        bench.Run();

        Assert.Equal(["h1 defragment"], bench.Changes);
    }

    [Fact]
    public void Defragment_LittleSpaceIsFree_ChangesNothing()
    {
        var bench = new StepBench("defragment-etcd", "h1").On("h1", "members", Members).On("h1", "status", Status(2100, 2000));

        bench.Run();

        Assert.Empty(bench.Changes);
    }

    [Fact]
    public void Defragment_FileDoesNotShrink_Fails()
    {
        var bench = new StepBench("defragment-etcd", "h1").On("h1", "members", Members).On("h1", "status", Status(2100, 100));

        Assert.Contains("the file has 2.1 GiB, of which 100.0 MiB are in use", bench.RunFails().Message, StringComparison.Ordinal);
    }

    // The next one starts only when the previous one is healthy again.
    [Fact]
    public void Defragment_NoMajorityWithoutThisMember_Waits()
    {
        var bench = new StepBench("defragment-etcd", "h1")
            .On("h1", "members", Etcdctl.Members("h1", "h2!", "h3!"), Members)
            .On("h1", "status", Status(2100, 100), Status(101, 100));

        bench.Run();

        Assert.Equal(["h1 members", "h1 members", "h1 status", "h1 defragment"], bench.Did.Take(4));
    }

    [Fact]
    public void Disarm_AlarmIsActive_DisarmsIt()
    {
        var bench = new StepBench("disarm-etcd", "h1").On("h1", "alarms", Full, "");

        bench.Run();

        Assert.Equal(["h1 disarm"], bench.Changes);
    }

    [Fact]
    public void Disarm_NoAlarm_ChangesNothing()
    {
        var bench = new StepBench("disarm-etcd", "h1").On("h1", "alarms", "");

        bench.Run();

        Assert.Empty(bench.Changes);
    }

    [Fact]
    public void Disarm_AlarmReturns_SaysWhatToDo() =>
        Assert.Contains(
            "raise the quota",
            new StepBench("disarm-etcd", "h1").On("h1", "alarms", Full).RunFails().Message,
            StringComparison.Ordinal
        );

    [Fact]
    public void Disarm_WritesAreStillRefused_Fails() =>
        Assert.Contains(
            "space exceeded",
            new StepBench("disarm-etcd", "h1")
                .On("h1", "alarms", Full)
                .On("h1", "disarm", FakeSessions.Result(1, "", "Error: etcdserver: mvcc: database space exceeded\n"))
                .RunFails()
                .Message,
            StringComparison.Ordinal
        );

    private static string Status(long megabytes, long inUse) =>
        """[{"Endpoint":"https://127.0.0.1:2379","Status":{"header":{"member_id":171,"revision":900},"version":"3.5.30","""
        + $"\"dbSize\":{megabytes << 20},\"leader\":171,\"dbSizeInUse\":{inUse << 20}}}}}]";
}
