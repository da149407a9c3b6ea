namespace ClusterPanel.Core.Tests.Steps;

public sealed class CleanHostTests
{
    private static readonly string Ours = $"{Samples.PanelId} {Samples.ClusterId}";
    private readonly StepBench _bench = new("clean-host", "h4");

    public CleanHostTests() => _bench.On("h4", "kept", "").Clusters.Records[(Samples.HostId(4), "abc")] = MachineSnapshot.Of("abc");

    [Fact]
    public void RunAsync_MarkedHostHasLostItsRecord_GetsThePanelsCopyFirst()
    {
        _bench.On("h4", "owner", Ours).On("h4", "record", "missing").On("h4", "machine", "abc");

        _bench.On("h4", "left", "clean\n").On("h4", "differences", "").Run();

        Assert.Equal(["h4 start-runtimes", "h4 restore-record", "h4 reset", "h4 undo", "h4 forget"], _bench.Changes);
    }

    [Theory]
    [InlineData('a', 65)]
    [InlineData('/', 3)]
    public void RunAsync_InvalidMachineId_GetsNoRecord(char character, int length)
    {
        var machine = new string(character, length);
        _bench.Clusters.Records[(Samples.HostId(4), machine)] = MachineSnapshot.Of(machine);

        _bench.On("h4", "owner", Ours).On("h4", "record", "missing").On("h4", "machine", machine).RunFails();

        Assert.Equal(["h4 start-runtimes"], _bench.Changes);
    }

    [Fact]
    public void RunAsync_HostReportsMoreThanClean_KeepsItsRecord()
    {
        var e = _bench.On("h4", "owner", Ours).On("h4", "record", "there").On("h4", "left", "clean\ninterface cni0\n").RunFails();

        Assert.Contains("interface cni0", e.Message, StringComparison.Ordinal);
        Assert.Single(_bench.Clusters.Records);
    }

    [Fact]
    public void RunAsync_Member_IsUndoneVerifiedAndItsRecordDeleted()
    {
        _bench
            .On("h4", "owner", Ours)
            .On("h4", "record", "there")
            .On("h4", "left", "unit kubelet runs\n", "clean\n")
            .On("h4", "differences", "new: unit own.service enabled\n")
            .Run();

        Assert.Equal(
            [
                "h4 owner",
                "h4 start-runtimes",
                "h4 record",
                "h4 left",
                "h4 reset",
                "h4 undo",
                "h4 left",
                "h4 differences",
                "h4 forget",
                "h4 kept",
            ],
            _bench.Did
        );
        Assert.Empty(_bench.Clusters.Records);
        Assert.Contains("To undo: unit kubelet runs", _bench.Store.LogTexts);
        Assert.Contains("Differs from the original state: new: unit own.service enabled", _bench.Store.LogTexts);
    }

    [Fact]
    public void RunAsync_SomethingRemains_FailsAndCanBeRepeated()
    {
        var e = _bench.On("h4", "owner", Ours).On("h4", "record", "there").On("h4", "left", "interface cni0\n").RunFails();

        Assert.Contains("interface cni0", e.Message, StringComparison.Ordinal);
        Assert.Equal(["h4 forget reset", "h4 forget undo"], _bench.Did[^2..]);
        Assert.Single(_bench.Clusters.Records);
    }

    [Fact]
    public void RunAsync_RecordLostOnTheHost_IsRestoredFirst()
    {
        _bench
            .On("h4", "owner", "")
            .On("h4", "machine", "abc")
            .On("h4", "record", "missing")
            .On("h4", "left", "interface cni0\n", "interface cni0\n", "clean\n")
            .On("h4", "differences", "")
            .Run();

        Assert.Equal(
            [
                "h4 owner",
                "h4 machine",
                "h4 left",
                "h4 start-runtimes",
                "h4 record",
                "h4 machine",
                "h4 restore-record",
                "h4 left",
                "h4 reset",
            ],
            _bench.Did[..9]
        );
    }

    [Fact]
    public void RunAsync_RecordLostAndAnotherMachine_GetsNoExistingRecord()
    {
        var e = _bench.On("h4", "owner", Ours).On("h4", "record", "missing").On("h4", "machine", "def").RunFails();

        Assert.Contains("its /etc/machine-id differs", e.Message, StringComparison.Ordinal);
        Assert.Equal(["h4 start-runtimes"], _bench.Changes);
    }

    [Fact]
    public void RunAsync_MarkedAndNeverRecorded_OnlyLosesItsMark()
    {
        _bench.Clusters.Records.Clear();

        _bench.On("h4", "owner", Ours).On("h4", "record", "missing").Run();

        Assert.Equal(["h4 start-runtimes", "h4 forget"], _bench.Changes);
    }

    [Fact]
    public void RunAsync_CleanedBeforeAndNotRecorded_ChangesNothing()
    {
        _bench.On("h4", "owner", "").On("h4", "machine", "abc").On("h4", "left", "clean\n").Run();

        Assert.Empty(_bench.Changes);
    }

    [Fact]
    public void RunAsync_MachineWasReinstalled_IsNotChanged()
    {
        _bench.On("h4", "owner", "").On("h4", "machine", "def").Run();

        Assert.Equal(["h4 owner", "h4 machine", "h4 kept"], _bench.Did);
        Assert.Contains("Skipped: the host was reinstalled, so nothing of the cluster is on it.", _bench.Store.LogTexts);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(2)]
    public void RunAsync_EarlierPlanAndAMountedVolume_StopsBeforeAnyChange(int format)
    {
        var e = _bench.StoredEarlier(format: format).On("h4", "unsafe", "/var/lib/kubelet/plugins/pv").RunFails();

        Assert.Contains("/var/lib/kubelet/plugins/pv. Start the same change again", e.Message, StringComparison.Ordinal);
        Assert.Empty(_bench.Changes);
    }

    [Fact]
    public void RunAsync_EarlierPlanWithoutVolumes_Cleans()
    {
        _bench
            .StoredEarlier(c => c.Key is "start-runtimes" or "kept" ? null : c, format: 2)
            .On("h4", "unsafe", "")
            .On("h4", "owner", Ours)
            .On("h4", "record", "there");

        _bench.On("h4", "left", "clean\n").On("h4", "differences", "").Run();

        Assert.Equal(["h4 reset", "h4 undo", "h4 forget"], _bench.Changes);
    }

    [Fact]
    public void RunAsync_VolumeIsBusy_NamesItAndTheWayOut()
    {
        _bench.On("h4", "owner", Ours).On("h4", "record", "there").On("h4", "left", "unit kubelet runs\n");

        var e = _bench.On("h4", "reset", FakeSessions.Result(83, "", "still mounted: /var/lib/kubelet/pv 1\n")).RunFails();

        Assert.Equal(Core.Steps.HostStepMessages.VolumeInUse("/var/lib/kubelet/pv 1"), e.Cause);
        Assert.Equal(["h4 start-runtimes", "h4 reset"], _bench.Changes);
    }

    [Fact]
    public void Describe_ManyKeptFiles_NamesTheLargestAndTheCommand()
    {
        var listed = string.Concat(Enumerable.Range(1, 7).Select(n => $"aside {n} /{n}\n")) + "aside 20480 /a b\n";

        Assert.Equal(
            "Set aside on h4: /a b (20 MiB), /7 (7 KiB), /6 (6 KiB), /5 (5 KiB), /4 (4 KiB), /3 (3 KiB) and 2 more (3 KiB). "
                + "To delete all that is set aside, run \"sudo sh /var/lib/clusterpanel-kept/purge\" there.",
            Core.Steps.KeptFiles.Describe("h4", listed)?.English
        );
    }

    [Fact]
    public async Task Kept_HostHasVolumes_NamesOnlyTheFolderThatHasSome()
    {
        using var box = new Shell.Sandbox();
        box.Folder.Write("data/local-path-provisioner/pvc-1_shop_db/rows", "");
        var command = Core.Steps.KeptFiles.PlanWithVolumes(Samples.Spec() with { DataDirectory = box.Folder["data"] });

        var listed = box.Globalize((await box.RunAsync(command.Script)).Output);

        Assert.Equal(
            "h4 keeps its volumes in /data/local-path-provisioner. The panel never deletes them.",
            Core.Steps.KeptFiles.Describe("h4", listed)?.English
        );
    }

    [Fact]
    public void RunAsync_NeverChanged_ChangesNothing()
    {
        _bench.Clusters.Records.Clear();

        _bench.On("h4", "owner", "").Run();

        Assert.Equal(["h4 owner", "h4 kept"], _bench.Did);
    }

    [Fact]
    public void RunAsync_TakenOverByAnotherPanel_IsNotChanged()
    {
        _bench.On("h4", "owner", "99999999-0000-0000-0000-000000000001 99999999-0000-0000-0000-000000000002").Run();

        Assert.Equal(["h4 owner", "h4 kept"], _bench.Did);
        Assert.Contains("Skipped: the host belongs to another panel or cluster.", _bench.Store.LogTexts);
    }
}
