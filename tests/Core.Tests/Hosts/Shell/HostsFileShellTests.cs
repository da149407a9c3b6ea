using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Tests.Shell;

namespace ClusterPanel.Core.Tests.Hosts;

/// <summary>Runs the scripts for /etc/hosts on a file of the test.</summary>
public sealed class HostsFileShellTests : IDisposable
{
    private const string Foreign = "127.0.0.1 localhost\n# a comment\n10.0.0.9  other other.example\n";
    private const string Block =
        "# clusterpanel begin: kept by ClusterPanel, do not edit\n10.0.0.11 h1\n10.0.0.11 apiserver.cluster.local\n# clusterpanel end\n";
    private readonly Sandbox _box = new();

    public void Dispose() => _box.Dispose();

    [Fact]
    public async Task Write_FileWithOtherLines_AddsTheLinesAndKeepsTheOthers() => Assert.Equal(Foreign + Block, await WriteAsync(Foreign));

    [Fact]
    public async Task Write_Twice_IsTheSame() => Assert.Equal(Foreign + Block, await WriteAsync(await WriteAsync(Foreign)));

    [Fact]
    public async Task Write_OldLinesExist_ReplacesThemAndKeepsWhatFollows() =>
        Assert.Equal(
            Foreign + "10.0.0.8 behind\n" + Block,
            await WriteAsync(Foreign + "# clusterpanel begin: old words\n10.0.0.1 old\n# clusterpanel end\n10.0.0.8 behind\n")
        );

    [Theory]
    [InlineData("# clusterpanel begin: old words\n10.0.0.1 old\n10.0.0.8 behind\n", "10.0.0.1 old\n10.0.0.8 behind\n")]
    [InlineData("10.0.0.1 old\n# clusterpanel end\n10.0.0.8 behind\n", "10.0.0.1 old\n10.0.0.8 behind\n")]
    [InlineData("# clusterpanel begin: x\n10.0.0.7 kept\n# clusterpanel begin: y\n10.0.0.1 old\n# clusterpanel end\n", "10.0.0.7 kept\n")]
    public async Task Write_OneMarkIsMissing_LosesNoOtherLine(string broken, string kept) =>
        Assert.Equal(Foreign + kept + Block, await WriteAsync(Foreign + broken));

    [Fact]
    public async Task Write_NoLineBreakAtTheEnd_DoesNotJoinLines() =>
        Assert.Equal(Foreign + Block, await WriteAsync(Foreign.TrimEnd('\n')));

    [Fact]
    public async Task Write_EmptyFile_HasOnlyTheLines() => Assert.Equal(Block, await WriteAsync(""));

    // Earlier Sealos clusters leave such lines.
    [Theory]
    [InlineData("10.9.9.9 apiserver.cluster.local\n", "#clusterpanel# 10.9.9.9 apiserver.cluster.local\n")]
    [InlineData(
        " 10.9.9.9\tsealos.hub  APIserver.cluster.local registry # old\n",
        "#clusterpanel#  10.9.9.9\tsealos.hub  APIserver.cluster.local registry # old\n10.9.9.9 sealos.hub registry #clusterpanel#\n"
    )]
    [InlineData("127.0.0.1 apiserver.cluster.local\r\n", "#clusterpanel# 127.0.0.1 apiserver.cluster.local\r\n")]
    [InlineData("::1 apiserver.cluster.local\n", "#clusterpanel# ::1 apiserver.cluster.local\n")]
    [InlineData("10.9.9.9 h1\n", "#clusterpanel# 10.9.9.9 h1\n")]
    public async Task Write_OtherAddressForOneOfTheNames_IsSetAsideUntilItIsGivenBack(string line, string aside)
    {
        Assert.Equal(Foreign + aside + Block, await WriteAsync(Foreign + line));
        Assert.Equal(Foreign + aside + Block, await WriteAsync(_box.Folder.Read("etc/hosts")));
        Assert.Equal(Foreign + line, (await _box.RunAsync(HostsFile.Original)).Output);
    }

    [Theory]
    [InlineData("127.0.1.1 h1.example h1\n")]
    [InlineData("::1 h1\n")]
    [InlineData("10.0.0.11 h1 apiserver.cluster.local\n")]
    [InlineData("#10.9.9.9 apiserver.cluster.local\n")]
    [InlineData("10.9.9.9 old.apiserver.cluster.local # apiserver.cluster.local\n")]
    public async Task Write_OtherLineDoesNoHarm_Stays(string line) =>
        Assert.Equal(Foreign + line + Block, await WriteAsync(Foreign + line));

    [Fact]
    public async Task Write_AnyLines_AreGivenBackAsTheyWere()
    {
        var random = new Random(27);
        string[] words =
        [
            "10.9.9.9",
            "127.0.0.1",
            "::1",
            "h1",
            "H1",
            "apiserver.cluster.local",
            "other",
            "#",
            "#x",
            " ",
            "\t",
            "\r",
            "#clusterpanel",
        ];
        var lines = string.Concat(
            Enumerable
                .Range(0, 500)
                .Select(_ => string.Join(random.Next(2) == 0 ? " " : "\t", random.GetItems(words, random.Next(6))) + "\n")
        );

        await WriteAsync(lines);

        Assert.Equal(lines, (await _box.RunAsync(HostsFile.Original)).Output);
    }

    [Fact]
    public async Task Write_FileCannotBeReplaced_IsWrittenInPlace()
    {
        // Like a bind mount: rename(2) returns EBUSY.
        _box.Folder.Program(
            "mv",
            "case $* in *hosts.clusterpanel*) echo 'mv: Device or resource busy' >&2; exit 1 ;; esac\nexec /bin/mv \"$@\"\n"
        );

        Assert.Equal(Foreign + Block, await WriteAsync(Foreign));
        Assert.Equal(["hosts"], Directory.GetFiles(_box.Folder["etc"]).Select(Path.GetFileName));
    }

    [Fact]
    public async Task Write_FileIsALink_StaysALinkAndItsTargetKeepsItsMode()
    {
        const UnixFileMode Mode = UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.GroupRead;
        File.SetUnixFileMode(_box.Folder.Write("data/hosts", ""), Mode);
        File.CreateSymbolicLink(_box.Folder["etc/hosts"], "../data/hosts");

        Assert.Equal(Foreign + Block, await WriteAsync(Foreign));

        Assert.Equal("../data/hosts", new FileInfo(_box.Folder["etc/hosts"]).LinkTarget);
        Assert.Equal(Mode, File.GetUnixFileMode(_box.Folder["data/hosts"]));
        Assert.Equal(["hosts"], Directory.GetFiles(_box.Folder["data"]).Select(Path.GetFileName));
    }

    [Fact]
    public async Task Write_VariableInALine_IsExpanded()
    {
        _box.Folder.Write("etc/hosts", Foreign);

        var result = await _box.RunPlannedAsync("join-control-plane", "h2", "point-elsewhere", "10.0.0.11\n");

        Assert.Equal((0, ""), (result.ExitCode, result.Error));
        Assert.Contains("10.0.0.12 h2\n10.0.0.11 apiserver.cluster.local\n", _box.Folder.Read("etc/hosts"));
    }

    [Theory]
    [InlineData("\n")]
    [InlineData("10.0.0.1; reboot\n")]
    [InlineData("$(reboot)\n")]
    public async Task PointElsewhere_NoAddress_ChangesNothing(string address)
    {
        _box.Folder.Write("etc/hosts", Foreign);

        var result = await _box.RunPlannedAsync("join-control-plane", "h2", "point-elsewhere", address);

        Assert.Equal(1, result.ExitCode);
        Assert.Equal(Foreign, _box.Folder.Read("etc/hosts"));
    }

    [Fact]
    public async Task Read_AfterWrite_PrintsOnlyTheLines()
    {
        await WriteAsync(Foreign);

        Assert.Equal("10.0.0.11 h1\n10.0.0.11 apiserver.cluster.local\n", (await _box.RunAsync(HostsFile.Read)).Output);
    }

    [Theory]
    [InlineData("127.0.0.1 localhost\n")]
    [InlineData(
        "127.0.0.1 localhost\n# clusterpanel begin: kept by ClusterPanel, do not edit\n"
            + "10.0.0.66 apiserver.cluster.local\n# clusterpanel end\n"
    )]
    [InlineData("")]
    public async Task Keeper_LinesAreMissing_RestoresThemAndSaysSo(string written)
    {
        await WriteAsync(Foreign);
        _box.Folder.Write("etc/hosts", written);

        var result = await _box.RunAsync(HostsFile.Keeper);

        Assert.Equal(
            (0, "restored ClusterPanel's lines in /etc/hosts, which were changed or missing\n", ""),
            (result.ExitCode, _box.Globalize(result.Output), result.Error)
        );
        Assert.Equal((written.Length > 0 ? "127.0.0.1 localhost\n" : "") + Block, _box.Folder.Read("etc/hosts"));
    }

    [Fact]
    public async Task Keeper_SomebodyAddsAnotherAddress_SetsItAsideAndSaysSo()
    {
        _box.Folder.Write("etc/hosts", await WriteAsync(Foreign) + "10.9.9.9 apiserver.cluster.local\n");

        var result = await _box.RunAsync(HostsFile.Keeper);

        Assert.Equal(
            (0, "set aside other lines in /etc/hosts that had other addresses for ClusterPanel's names\n", ""),
            (result.ExitCode, _box.Globalize(result.Output), result.Error)
        );
        Assert.Equal(Foreign + "#clusterpanel# 10.9.9.9 apiserver.cluster.local\n" + Block, _box.Folder.Read("etc/hosts"));
        Assert.Equal("", (await _box.RunAsync(HostsFile.Keeper)).Output);
    }

    [Fact]
    public async Task Keeper_FileWasDeleted_CreatesItAgain()
    {
        await WriteAsync(Foreign);
        File.Delete(_box.Folder["etc/hosts"]);

        Assert.Equal(0, (await _box.RunAsync(HostsFile.Keeper)).ExitCode);

        Assert.Equal(Block, _box.Folder.Read("etc/hosts"));
    }

    [Fact]
    public async Task Keeper_LinesExist_DoesNotChangeTheFile()
    {
        await WriteAsync(Foreign);
        File.SetLastWriteTimeUtc(_box.Folder["etc/hosts"], DateTime.UnixEpoch);

        var result = await _box.RunAsync(HostsFile.Keeper);

        Assert.Equal((0, ""), (result.ExitCode, result.Output));
        Assert.Equal(DateTime.UnixEpoch, File.GetLastWriteTimeUtc(_box.Folder["etc/hosts"]));
    }

    [Fact]
    public async Task ApiServerName_CheckChangeCheck_IsUpToDate()
    {
        _box.Folder.Program(
            "systemctl",
            $"echo \"$*\" >> {_box.Folder.Path}/systemctl\n"
                + $"case $1 in is-*) grep -qx 'restart clusterpanel-hosts.path' {_box.Folder.Path}/systemctl ;; esac\n"
        );
        Directory.CreateDirectory(_box.Folder["etc/systemd/system"]);
        _box.Folder.Program(
            "getent",
            $"awk -v name=\"$2\" '!/^#/ && $2 == name {{ print $1, \"STREAM\", name; print $1, \"RAW\" }}' {_box.Folder.Path}/etc/hosts\n"
        );
        _box.Folder.Write("etc/hosts", "10.9.9.9 apiserver.cluster.local\n" + Foreign);
        _box.Folder.Write("etc/cloud/cloud.cfg", "users: []\nmanage_etc_hosts: true\n");
        Directory.CreateDirectory(_box.Folder["etc/cloud/cloud.cfg.d"]);

        Assert.Equal("the lines are: \n", (await _box.RunPlannedAsync("api-server-name", "h4", "hosts")).Output);
        Assert.Equal(0, (await _box.RunPlannedAsync("api-server-name", "h4", "write-hosts")).ExitCode);

        Assert.Equal("right\n", (await _box.RunPlannedAsync("api-server-name", "h4", "hosts")).Output);
        // Enabling a unit reloads all of them anyway.
        Assert.DoesNotContain("daemon-reload", _box.Folder.Read("systemctl"), StringComparison.Ordinal);
        Assert.Equal("manage_etc_hosts: false\n", _box.Folder.Read("etc/cloud/cloud.cfg.d/99-clusterpanel.cfg"));

        // Of several units, systemctl needs only one to be enabled.
        _box.Folder.Program("systemctl", "case \"$*\" in *.path*) ;; *) exit 1 ;; esac\n");
        Assert.EndsWith("is not enabled\n", (await _box.RunPlannedAsync("api-server-name", "h4", "hosts")).Output);
        _box.Folder.Program("systemctl", "exit 0\n");

        // DNS comes before the file.
        _box.Folder.Program("getent", "echo 10.103.97.2 STREAM; echo 10.9.9.9 STREAM\n");
        Assert.Equal(
            "apiserver.cluster.local resolves to 10.103.97.2 10.9.9.9: see hosts in /etc/nsswitch.conf\n",
            _box.Globalize((await _box.RunPlannedAsync("api-server-name", "h4", "hosts")).Output)
        );
    }

    private async Task<string> WriteAsync(string before)
    {
        _box.Folder.Write("etc/hosts", before);
        var result = await _box.RunAsync("set -eu\n" + HostsFile.Write(["10.0.0.11 h1", "10.0.0.11 apiserver.cluster.local"]));
        Assert.Equal((0, "", ""), (result.ExitCode, result.Output, result.Error));
        return _box.Folder.Read("etc/hosts");
    }
}
