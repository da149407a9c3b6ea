using ClusterPanel.Core.Tests.Shell;

namespace ClusterPanel.Core.Tests.Steps;

public sealed class SwapOffShellTests : IDisposable
{
    private const string Fstab =
        "# /etc/fstab\nUUID=1 / ext4 defaults 0 1\nUUID=2\tnone\tswap\tsw 0 0\n"
        + "#UUID=3 none swap sw 0 0\n/swapfile swap swap defaults 0 0\n/dev/sdb1 /swap xfs defaults 0 0\n";
    private readonly Sandbox _box = new();

    public void Dispose() => _box.Dispose();

    [Fact]
    public async Task SwapOff_LinesInFstab_AreCommentedOutOnce()
    {
        PretendSwap("");
        _box.Folder.Write("etc/fstab", Fstab);
        Assert.Equal("/etc/fstab turns swap on at boot\n", _box.Globalize((await _box.RunPlannedAsync("swap-off", "h1", "swap")).Output));

        Assert.Equal(0, (await _box.RunPlannedAsync("swap-off", "h1", "swap-off")).ExitCode);
        Assert.Equal(0, (await _box.RunPlannedAsync("swap-off", "h1", "swap-off")).ExitCode);

        Assert.Equal(
            "# /etc/fstab\nUUID=1 / ext4 defaults 0 1\n#clusterpanel# UUID=2\tnone\tswap\tsw 0 0\n"
                + "#UUID=3 none swap sw 0 0\n#clusterpanel# /swapfile swap swap defaults 0 0\n/dev/sdb1 /swap xfs defaults 0 0\n",
            _box.Folder.Read("etc/fstab")
        );
        Assert.Equal("off\n", (await _box.RunPlannedAsync("swap-off", "h1", "swap")).Output);
    }

    [Fact]
    public async Task SwapOff_FstabIsALink_StaysALinkAndItsTargetKeepsItsMode()
    {
        const UnixFileMode Mode = UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.GroupRead;
        PretendSwap("");
        File.SetUnixFileMode(_box.Folder.Write("data/fstab", Fstab), Mode);
        File.CreateSymbolicLink(_box.Folder["etc/fstab"], "../data/fstab");

        Assert.Equal(0, (await _box.RunPlannedAsync("swap-off", "h1", "swap-off")).ExitCode);

        Assert.Equal("off\n", (await _box.RunPlannedAsync("swap-off", "h1", "swap")).Output);
        Assert.Equal("../data/fstab", new FileInfo(_box.Folder["etc/fstab"]).LinkTarget);
        Assert.Equal(Mode, File.GetUnixFileMode(_box.Folder["data/fstab"]));
    }

    [Fact]
    public async Task SwapOff_FstabWithoutSwap_IsNotWritten()
    {
        PretendSwap("");
        _box.Folder.Write("etc/fstab", "UUID=1 / ext4 defaults 0 1\n");
        File.SetLastWriteTimeUtc(_box.Folder["etc/fstab"], DateTime.UnixEpoch);

        Assert.Equal(0, (await _box.RunPlannedAsync("swap-off", "h1", "swap-off")).ExitCode);

        Assert.Equal(DateTime.UnixEpoch, File.GetLastWriteTimeUtc(_box.Folder["etc/fstab"]));
    }

    [Fact]
    public async Task SwapOff_UnitWithoutALineInFstab_IsMaskedAndRemoved()
    {
        PretendSwap("dev-zram0.swap loaded active active Compressed swap\ndev-sda5.swap loaded active active Swap partition\n");
        _box.Folder.Write("etc/fstab", Fstab);
        Directory.CreateDirectory(_box.Folder["var/lib/clusterpanel/before"]);

        Assert.Equal(0, (await _box.RunPlannedAsync("swap-off", "h1", "swap-off")).ExitCode);

        Assert.Contains("mask dev-zram0.swap\n", _box.Folder.Read("calls"));
        Assert.DoesNotContain("mask dev-sda5.swap", _box.Folder.Read("calls"));
        Assert.Contains("swapoff -a\n", _box.Folder.Read("calls"));
        Assert.Equal("dev-zram0.swap\n", _box.Folder.Read("var/lib/clusterpanel/before/masked-swap"));
    }

    [Fact]
    public async Task SwapOff_SwapInUse_IsReported()
    {
        _box.Folder.Write("proc/swaps", "Filename Type Size Used Priority\n/dev/sda5 partition 1 0 -2\n");

        Assert.Equal("swap is in use: /dev/sda5 \n", (await _box.RunPlannedAsync("swap-off", "h1", "swap")).Output);
    }

    [Fact]
    public async Task SwapOff_NoFstab_Succeeds()
    {
        PretendSwap("");

        Assert.Equal(0, (await _box.RunPlannedAsync("swap-off", "h1", "swap-off")).ExitCode);
        Assert.Equal("off\n", (await _box.RunPlannedAsync("swap-off", "h1", "swap")).Output);
    }

    private void PretendSwap(string units)
    {
        _box.Folder.Write("units", units);
        _box.Folder.Program("swapoff", $"echo \"swapoff $*\" >> {_box.Folder.Path}/calls\n");
        _box.Folder.Program(
            "systemctl",
            $$"""
            echo "$*" >> {{_box.Folder.Path}}/calls
            case "$1" in
              list-units) cat {{_box.Folder.Path}}/units ;;
              show) case "$4" in dev-zram0.swap) echo LoadState=loaded ;; *) echo LoadState=not-found ;; esac ;;
            esac
            """
        );
    }
}
