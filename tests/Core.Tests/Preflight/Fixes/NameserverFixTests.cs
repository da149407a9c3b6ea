using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Preflight;
using ClusterPanel.Core.Tests.Shell;

namespace ClusterPanel.Core.Tests.Preflight;

public sealed class NameserverFixTests : IDisposable
{
    private const string Looping = "search example\nnameserver 127.0.0.1\nnameserver ::1\nnameserver 10.0.0.3\n";

    private readonly HostFix _fix = new DnsCheck().Fixes(Samples.Host(1), Samples.Facts(1)).Single();
    private readonly Sandbox _box = new();

    public NameserverFixTests()
    {
        Directory.CreateDirectory(_box.Folder["var/lib/clusterpanel"]);
        _box.Folder.Program("systemctl", "exit 0\n");
    }

    public void Dispose() => _box.Dispose();

    [Theory]
    [InlineData("10.0.0.2", true)]
    [InlineData("169.254.20.10", true)]
    [InlineData("FD00::2", true)]
    [InlineData("", false)]
    [InlineData("10.2", false)]
    [InlineData("127.0.0.53", false)]
    [InlineData("0::0:1", false)]
    [InlineData("0.0.0.0", false)]
    [InlineData("fe80::1%eth0", false)]
    [InlineData("10.0.0.2 10.0.0.3", false)]
    public void IsUsable_Text_MustBeOneAddressOutsideThePod(string text, bool expected) => Assert.Equal(expected, DnsCheck.IsUsable(text));

    [Fact]
    public async Task Fix_TwiceOnALinkOfNetworkManager_KeepsOtherLinesAndIsUndone()
    {
        var target = _box.Folder.Write("run/generated", Looping);
        File.CreateSymbolicLink(_box.Folder["etc/resolv.conf"], target);

        Assert.Equal((0, 0), (await FixAsync(), await FixAsync()));
        Assert.Equal("nameserver 10.0.0.2\nsearch example\nnameserver 10.0.0.3\n", _box.Folder.Read("etc/resolv.conf"));
        Assert.Single(Directory.GetFiles(_box.Folder["etc/NetworkManager/conf.d"]));
        await _box.RunAsync($"{_fix.Undo}\n{_fix.Undo}");

        Assert.Equal((target, Looping), (new FileInfo(_box.Folder["etc/resolv.conf"]).LinkTarget, _box.Folder.Read("etc/resolv.conf")));
        Assert.Empty(Directory.GetFiles(_box.Folder["etc/NetworkManager/conf.d"]));
    }

    [Theory]
    [InlineData("nameserver 10.0.0.2\n", "10.0.0.2", 0)]
    [InlineData(Looping, "10.0.0.2 10.0.0.3", FixRefusal.StillLoops)]
    public async Task Fix_SystemdResolved_KeepsWorkingServersAndIsVerified(string servers, string setting, int exitCode)
    {
        _box.Folder.Write("run/systemd/resolve/resolv.conf", servers);

        Assert.Equal(exitCode, await FixAsync());
        Assert.Equal($"[Resolve]\nDNS=\nDNS={setting}\n", _box.Folder.Read("etc/systemd/resolved.conf.d/zz-clusterpanel.conf"));
        await _box.RunAsync(_fix.Undo);

        Assert.Empty(Directory.GetFileSystemEntries(_box.Folder["etc/systemd"]));
    }

    private async Task<int> FixAsync() => (await _box.RunAsync($"set -eu\nnameserver=10.0.0.2\n{_fix.Script}")).ExitCode;
}
