using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Tests.Steps;

public sealed class ClaimHostTests
{
    private const string Another = "99999999-0000-0000-0000-000000000001 99999999-0000-0000-0000-000000000002";
    private static readonly string Ours = $"{Samples.PanelId} {Samples.ClusterId}";
    private readonly StepBench _bench = new("claim-host", "h2");

    [Fact]
    public void RunAsync_FreeHost_IsClaimed()
    {
        _bench
            .On("h2", "owner", "")
            .On("h2", "leftover", "")
            .On("h2", "machine", "abc")
            .On("h2", "read-record", MachineSnapshot.Printed(MachineSnapshot.Of("abc")))
            .Run();

        Assert.Equal(["h2 owner", "h2 leftover", "h2 claim", "h2 machine", "h2 read-record"], _bench.Did);
        Assert.Equal("abc\n", MachineSnapshot.Read(_bench.Clusters.Records[(Samples.HostId(2), "abc")])["before/machine"]);
    }

    // Its data would be deleted when the host leaves the cluster.
    [Fact]
    public void RunAsync_HostWithAnInstalledPanel_IsRefused()
    {
        var e = _bench.On("h2", "owner", "").On("h2", "leftover", HostFactsScript.InstalledPanel).RunFails();

        Assert.Equal(["h2 owner", "h2 leftover"], _bench.Did);
        Assert.Contains("A panel is installed on this host", e.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void RunAsync_HostOfThisCluster_IsClaimedWithAnyContent()
    {
        _bench.Clusters.Records[(Samples.HostId(2), "abc")] = [1];

        _bench.On("h2", "owner", Ours).On("h2", "record", "there").Run();

        Assert.Equal(["h2 owner", "h2 record", "h2 claim"], _bench.Did);
        Assert.Equal([1], _bench.Clusters.Records[(Samples.HostId(2), "abc")]);
    }

    [Fact]
    public void RunAsync_HostHasLostItsRecord_GetsThePanelsCopyInsteadOfANewOne()
    {
        _bench.Clusters.Records[(Samples.HostId(2), "abc")] = MachineSnapshot.Of("abc");

        _bench.On("h2", "owner", Ours).On("h2", "record", "missing").On("h2", "machine", "abc").Run();

        Assert.Equal(["h2 owner", "h2 record", "h2 machine", "h2 restore-record", "h2 claim"], _bench.Did);
        Assert.Equal(MachineSnapshot.Of("abc"), _bench.Clusters.Records[(Samples.HostId(2), "abc")]);
    }

    [Fact]
    public void RunAsync_MachineWasReinstalled_IsRecordedAgain()
    {
        _bench.Clusters.Records[(Samples.HostId(2), "abc")] = MachineSnapshot.Of("abc");

        _bench
            .On("h2", "owner", "")
            .On("h2", "leftover", "")
            .On("h2", "record", "missing")
            .On("h2", "machine", "def")
            .On("h2", "read-record", MachineSnapshot.Printed(MachineSnapshot.Of("def")))
            .Run();

        Assert.Equal(["h2 claim"], _bench.Changes);
        Assert.Equal(MachineSnapshot.Of("abc"), _bench.Clusters.Records[(Samples.HostId(2), "abc")]);
        Assert.Equal("def\n", MachineSnapshot.Read(_bench.Clusters.Records[(Samples.HostId(2), "def")])["before/machine"]);
    }

    [Fact]
    public void RunAsync_MachineHasNoId_GetsNoExistingRecord()
    {
        _bench.Clusters.Records[(Samples.HostId(2), "")] = MachineSnapshot.Of("");

        _bench
            .On("h2", "owner", Ours)
            .On("h2", "record", "missing")
            .On("h2", "machine", "")
            .On("h2", "read-record", MachineSnapshot.Printed(MachineSnapshot.Of("later")))
            .Run();

        Assert.Equal(["h2 claim"], _bench.Changes);
        Assert.Equal(MachineSnapshot.Of(""), Assert.Single(_bench.Clusters.Records).Value);
    }

    [Fact]
    public void RunAsync_RecordUnpacksWithoutEnd_IsRefused()
    {
        var e = _bench
            .On("h2", "owner", "")
            .On("h2", "leftover", "")
            .On("h2", "machine", "abc")
            .On("h2", "read-record", MachineSnapshot.Printed(MachineSnapshot.Bomb))
            .RunFails();

        Assert.Contains("it unpacks to more than the panel's limit", e.Message, StringComparison.Ordinal);
        Assert.Empty(_bench.Clusters.Records);
    }

    // Stored by an earlier version, whose panel crashed at every start because of it.
    [Fact]
    public void RunAsync_StoredRecordUnpacksWithoutEnd_IsReportedAndIgnored()
    {
        _bench.Clusters.Records[(Samples.HostId(2), "abc")] = MachineSnapshot.Bomb;

        var e = _bench
            .On("h2", "owner", Ours)
            .On("h2", "record", "missing")
            .On("h2", "machine", "abc")
            .On("h2", "read-record", MachineSnapshot.Printed(MachineSnapshot.Of("abc")))
            .RunFails();

        Assert.Contains("it unpacks to more than the panel's limit", e.Message, StringComparison.Ordinal);
        Assert.Contains(
            "The panel's copy of this host's original state cannot be used: it unpacks to more than the panel's limit.",
            _bench.Store.LogTexts
        );
    }

    [Fact]
    public void RunAsync_RecordIsTooLargeForThePanel_IsNotTreatedAsComplete()
    {
        _bench
            .On("h2", "owner", "")
            .On("h2", "leftover", "")
            .On("h2", "machine", "abc")
            .On("h2", "read-record", FakeSessions.Ok("half of it") with { IsCut = true });

        var e = Assert.Throws<CommandFailedException>(_bench.Run);

        Assert.Contains("the output is larger than the panel's limit", e.Message, StringComparison.Ordinal);
        Assert.Empty(_bench.Clusters.Records);
    }

    [Theory]
    [InlineData("")]
    [InlineData(Another)]
    public void RunAsync_LeftoversOfAnotherKubernetes_IsRefusedWithoutAChange(string owner)
    {
        _bench.Store.Ask(RequestKind.TakeOver, Samples.HostId(2));

        var e = _bench.On("h2", "owner", owner).On("h2", "leftover", "/etc/kubernetes/admin.conf").RunFails();

        Assert.Equal(FailureKind.Configuration, e.Kind);
        Assert.Contains("/etc/kubernetes/admin.conf", e.Message);
        Assert.Equal(["h2 owner", "h2 leftover"], _bench.Did);
    }

    [Fact]
    public void RunAsync_HostOfAnotherPanel_IsRefusedAndNamed()
    {
        var e = _bench.On("h2", "owner", Another).On("h2", "leftover", "").RunFails();

        Assert.Equal(FailureKind.Foreign, e.Kind);
        Assert.Contains("cluster 99999999-0000-0000-0000-000000000002 of panel 99999999-0000-0000-0000-000000000001", e.Message);
        Assert.Equal(["h2 owner", "h2 leftover"], _bench.Did);
    }

    [Fact]
    public void RunAsync_HostOfAnotherPanel_SaysWhereThatPanelIs()
    {
        var e = _bench.On("h2", "owner", Another + " vm7/42/abcd@https://10.0.0.99:8443").On("h2", "leftover", "").RunFails();

        Assert.Contains("last written by vm7/42/abcd@https://10.0.0.99:8443. Remove it there", e.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void RunAsync_AdministratorTakesItOver_IsReportedAndClaimed()
    {
        _bench.Store.Ask(RequestKind.TakeOver, Samples.HostId(2));

        _bench
            .On("h2", "owner", Another)
            .On("h2", "leftover", "")
            .On("h2", "machine", "abc")
            .On("h2", "read-record", MachineSnapshot.Printed(MachineSnapshot.Of("abc")))
            .Run();

        Assert.Equal(["h2 owner", "h2 leftover", "h2 take-over", "h2 claim", "h2 machine", "h2 read-record"], _bench.Did);
        Assert.Contains(_bench.Store.LogTexts, t =>
            t.StartsWith("Taken over by olga from cluster 99999999-0000-0000-0000-000000000002", StringComparison.Ordinal)
        );
    }

    [Fact]
    public void RunAsync_AnotherClusterClaimsItFirst_Fails()
    {
        var e = _bench
            .On("h2", "owner", Ours)
            .On("h2", "claim", FakeSessions.Result(Fence.Foreign, "", "this host belongs to cluster x\n"))
            .RunFails();

        Assert.Equal(FailureKind.Foreign, e.Kind);
    }
}
