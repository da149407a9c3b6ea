using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Steps;
using ClusterPanel.Core.Tests.Shell;

namespace ClusterPanel.Core.Tests.Steps;

/// <summary>Creates and restores the record of a host before the first change, in a folder of the test.</summary>
public sealed class HostSnapshotShellTests : IDisposable
{
    private readonly Sandbox _box = new();

    public void Dispose() => _box.Dispose();

    [Theory]
    [InlineData("etc/kubernetes/admin.conf")]
    [InlineData("var/lib/kubelet/config.yaml")]
    public async Task ClaimHost_Leftovers_AreNamed(string path)
    {
        _box.Folder.Write(path, "");

        var result = await _box.RunPlannedAsync("claim-host", "h1", "leftover");

        Assert.Equal($"{_box.Folder[path]}\n", result.Output);
    }

    // Podman has one, and "kubeadm reset" leaves that of the earlier cluster.
    [Fact]
    public async Task ClaimHost_CniConfigurationOfOthers_IsNoKubernetes()
    {
        _box.Folder.Write("etc/cni/net.d/87-podman-bridge.conflist", "{}");

        Assert.Equal("", (await _box.RunPlannedAsync("claim-host", "h1", "leftover")).Output);
    }

    [Fact]
    public async Task ClaimHost_Twice_KeepsTheFirstCopies()
    {
        _box.Folder.Write("etc/hosts", "before\n");
        _box.Folder.Write("proc/sys/net/ipv4/ip_forward", "0\n");
        Assert.Equal("", (await _box.RunPlannedAsync("claim-host", "h1", "owner")).Output);
        Assert.Equal("", (await _box.RunPlannedAsync("claim-host", "h1", "leftover")).Output);

        Assert.Equal(0, (await _box.RunPlannedAsync("claim-host", "h1", "claim")).ExitCode);
        _box.Folder.Write("etc/hosts", "after\n");
        Assert.Equal(0, (await _box.RunPlannedAsync("claim-host", "h1", "claim")).ExitCode);

        Assert.Equal("before\n", _box.Folder.Read("var/lib/clusterpanel/before/hosts"));
        Assert.Contains("net.ipv4.ip_forward = 0\n", _box.Folder.Read("var/lib/clusterpanel/before/sysctl"));
        Assert.Equal(
            $"{Samples.PanelId} {Samples.ClusterId} {Samples.Fence.Owner}\n",
            (await _box.RunPlannedAsync("claim-host", "h1", "owner")).Output
        );
    }

    [Fact]
    public async Task ClaimHost_FolderIsALinkToAnotherDisk_ItsContentIsListedAndItsModeIsKept()
    {
        _box.LinkToAnotherDisk("var/lib/etcd", "own");
        File.SetUnixFileMode(_box.Folder["ssd/etcd"], UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute);

        Assert.Equal(0, (await _box.RunPlannedAsync("claim-host", "h1", "claim")).ExitCode);

        Assert.Contains(
            $"{_box.Folder.Path}/var/lib/etcd/own\n",
            _box.Folder.Read("var/lib/clusterpanel/before/trees"),
            StringComparison.Ordinal
        );
        Assert.Matches($"(?m)^700 .* {_box.Folder.Path}/var/lib/etcd$", _box.Folder.Read("var/lib/clusterpanel/before/modes"));
    }

    [Fact]
    public async Task ReadRecord_AfterFilesWereChanged_ReturnsTheirCopiesWithoutPrograms()
    {
        _box.Folder.Write("etc/hosts", "before\n");
        _box.Folder.Write("etc/machine-id", "abc\n");
        _box.Folder.Write("etc/crictl.yaml", "mine\n");
        _box.Folder.Write("usr/bin/crictl", "large\n");
        Assert.Equal(0, (await _box.RunPlannedAsync("claim-host", "h1", "claim")).ExitCode);
        await _box.RunAsync($"{ShellScript.Text("keep-function")}\nkeep /etc/crictl.yaml /usr/bin/crictl");
        _box.Folder.Write("var/lib/clusterpanel/installed/containerd", "");

        var later = await _box.RunPlannedAsync("verify-node", "h1", "read-record");
        Directory.Delete(_box.Folder["var/lib/clusterpanel"], recursive: true);
        await File.WriteAllBytesAsync(_box.Folder["record"], later.RawOutput, TestContext.Current.CancellationToken);
        Assert.Equal(
            0,
            (await _box.RunAsync($"exec < {_box.Folder["record"]}\n{Sandbox.Planned("clean-host", "h1", "restore-record")}")).ExitCode
        );

        Assert.Equal("mine\n", _box.Folder.Read($"var/lib/clusterpanel/before/files{_box.Folder.Path}/etc/crictl.yaml"));
        Assert.False(File.Exists(_box.Folder[$"var/lib/clusterpanel/before/files{_box.Folder.Path}/usr/bin/crictl"]));
        Assert.True(File.Exists(_box.Folder["var/lib/clusterpanel/installed/containerd"]));
    }

    [Fact]
    public async Task RestoreRecord_ArchiveIsTruncated_LeavesNoIncompleteRecord()
    {
        _box.Folder.Write("etc/hosts", "before\n");
        Assert.Equal(0, (await _box.RunPlannedAsync("claim-host", "h1", "claim")).ExitCode);
        var record = (await _box.RunPlannedAsync("claim-host", "h1", "read-record")).RawOutput;
        Directory.Delete(_box.Folder["var/lib/clusterpanel"], recursive: true);

        async Task<(int, string)> RestoreAsync(byte[] bytes)
        {
            await File.WriteAllBytesAsync(_box.Folder["record"], bytes, TestContext.Current.CancellationToken);
            var code = (
                await _box.RunAsync($"exec < {_box.Folder["record"]}\n{Sandbox.Planned("clean-host", "h1", "restore-record")}")
            ).ExitCode;
            return (code, (await _box.RunPlannedAsync("clean-host", "h1", "record")).Output);
        }

        var (code, there) = await RestoreAsync(record[..(record.Length / 2)]);
        Assert.NotEqual(0, code);
        Assert.Equal("missing\n", there);
        Assert.Equal((0, "there\n"), await RestoreAsync(SnapshotArchive.Read(record).Pack()));
        Assert.Equal("before\n", _box.Folder.Read("var/lib/clusterpanel/before/hosts"));
    }
}
