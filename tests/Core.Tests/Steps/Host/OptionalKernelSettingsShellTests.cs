using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Steps;
using ClusterPanel.Core.Tests.Shell;

namespace ClusterPanel.Core.Tests.Steps;

/// <summary>The settings of <see cref="ConfigureKernel"/> that only some hosts need, such as those with CentOS 7.</summary>
public sealed class OptionalKernelSettingsShellTests : IDisposable
{
    private const string Record = "var/lib/clusterpanel/before/";

    private readonly Sandbox _box = new();

    public OptionalKernelSettingsShellTests()
    {
        _box.Folder.Program("modprobe", "exit 0\n");
        _box.Folder.Program("sysctl", "cat \"$3\"\n");
        _box.Folder.Program("systemctl", "echo \"$*\"\n");
        _box.Folder.Write("etc/modules-load.d/clusterpanel.conf", "earlier");
        _box.Folder.Write("etc/sysctl.d/zz-clusterpanel.conf", "earlier");
        _box.Folder.Write(Record + "sysctl", "");
    }

    public void Dispose() => _box.Dispose();

    [Fact]
    public async Task Apply_OtherHost_GetsNeither()
    {
        Assert.DoesNotMatch("may_detach_mounts|NetworkManager", await ApplyAsync());
        Assert.Equal("right\n", await CheckAsync());
    }

    [Fact]
    public async Task Apply_KernelKeepsMountsBusy_SetsAndRecordsIt()
    {
        _box.Folder.Write("proc/sys/fs/may_detach_mounts", "0\n");
        Assert.Equal("fs.may_detach_mounts is not 1\n", await CheckAsync());

        Assert.Contains("\nfs.may_detach_mounts = 1\n", await ApplyAsync());

        Assert.Equal("fs.may_detach_mounts = 0\n", _box.Folder.Read(Record + "sysctl"));
        Assert.True(HostSnapshot.Lists.Single(l => l.List == "sysctl").IsOurs("fs.may_detach_mounts = 0"));
    }

    [Theory]
    [InlineData(120, false, true)]
    [InlineData(10, true, true)]
    [InlineData(30, true, false)]
    public async Task Apply_TimeoutOfUnansweredConnections_IsShortenedUnlessItIsTheOwners(int seconds, bool isRight, bool isWritten)
    {
        const string Name = "net.netfilter.nf_conntrack_tcp_timeout_syn_sent";
        _box.Folder.Write($"proc/sys/{Name.Replace('.', '/')}", $"{seconds}\n");
        Assert.Equal(isRight ? "right\n" : $"{Name} is not 10\n", await CheckAsync());

        Assert.Equal(isWritten, (await ApplyAsync()).Contains($"\n{Name} = 10\n", StringComparison.Ordinal));

        Assert.Equal($"{Name} = {seconds}\n", _box.Folder.Read(Record + "sysctl"));
        Assert.True(HostSnapshot.Lists.Single(l => l.List == "sysctl").IsOurs($"{Name} = {seconds}"));
    }

    [Fact]
    public async Task Apply_NetworkManager_IgnoresTheInterfacesOfPodsUntilTheHostIsCleaned()
    {
        const string Settings = "/etc/NetworkManager/conf.d/zz-clusterpanel.conf";
        Directory.CreateDirectory(_box.Folder["etc/NetworkManager/conf.d"]);
        Assert.Equal($"{Settings} is missing\n", await CheckAsync());

        Assert.EndsWith("reload NetworkManager\n", await ApplyAsync());

        Assert.Equal("right\n", await CheckAsync());
        Assert.Contains("unmanaged-devices+=interface-name:cali*,", _box.Folder.Read(Settings[1..]));
        Assert.Contains(Settings, _box.Folder.Read(Record + "kept"));
        Assert.True(HostSnapshot.IsKept(Settings));
    }

    private async Task<string> ApplyAsync() => (await _box.RunPlannedAsync("kernel-settings", "h1", "apply-settings")).Output;

    private async Task<string> CheckAsync() =>
        _box.Globalize((await _box.RunAsync(ShellScript.Text("kernel-settings-state", ("CHECK_VALUES", "")))).Output);
}
