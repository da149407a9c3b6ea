using ClusterPanel.Core.Tests.Shell;

namespace ClusterPanel.Core.Tests.Runtime;

/// <summary>Makes an existing containerd fit the cluster, or sets it aside, and undoes both.</summary>
public sealed class ContainerdFixTests : IDisposable
{
    private const string Settings = "etc/containerd/config.toml";
    private readonly Sandbox _box = new();

    public ContainerdFixTests() => _box.Folder.Program("systemctl", $"echo \"$*\" >> {_box.Folder.Path}/calls\n");

    public void Dispose() => _box.Dispose();

    // As Docker's package installs it. "config dump" prints the given settings with all others.
    [Fact]
    public async Task Reconfigure_Twice_SetsWhatTheClusterNeedsAndUndoRestoresTheFirstSettings()
    {
        const string Own = "# Copyright Docker\ndisabled_plugins = [\"cri\"]\nroot = \"/data\"\n";
        File.SetUnixFileMode(_box.Folder.Write(Settings, Own), UnixFileMode.UserRead | UnixFileMode.UserWrite);
        _box.Folder.Program(
            "containerd",
            """
            [ "$1 $3 $4" = '--config config dump' ] || exit 2
            printf 'imports = ["%s"]\n' "$2"
            cat "$2"
            cat <<'TOML'
            enable_selinux = true
              bin_dir = "/usr/lib/cni"
              [plugins.'io.containerd.image-verifier.v1.bindir']
                bin_dir = '/opt/verifiers'
              [plugins."io.containerd.grpc.v1.cri".containerd.runtimes.runc.options]
                SystemdCgroup = false
            TOML

            """
        );

        Assert.Equal((0, ""), await RunAsync("reconfigure-containerd"));
        Assert.Equal((0, ""), await RunAsync("reconfigure-containerd"));

        Assert.Equal(UnixFileMode.UserRead | UnixFileMode.UserWrite, File.GetUnixFileMode(_box.Folder[Settings]));
        var settings = _box.Globalize(_box.Folder.Read(Settings));
        Assert.Contains("disabled_plugins = []\nroot = \"/data\"\n", settings, StringComparison.Ordinal);
        Assert.StartsWith("imports = []\n", settings, StringComparison.Ordinal);
        Assert.DoesNotContain("config.toml.new", settings, StringComparison.Ordinal);
        Assert.Contains("\nenable_selinux = false\n  bin_dir = \"/opt/cni/bin\"\n", settings, StringComparison.Ordinal);
        Assert.Contains("bin_dir = '/opt/verifiers'", settings, StringComparison.Ordinal);
        Assert.EndsWith(".runc.options]\n            SystemdCgroup = true\n", settings, StringComparison.Ordinal);
        Assert.EndsWith("enable -q containerd\nrestart containerd\n", _box.Folder.Read("calls"), StringComparison.Ordinal);

        Assert.Equal((0, ""), await RunAsync("reconfigure-containerd-undo"));
        Assert.Equal((0, ""), await RunAsync("reconfigure-containerd-undo"));

        Assert.Equal(Own, _box.Folder.Read(Settings));
        Assert.Equal([_box.Folder[Settings]], Directory.GetFileSystemEntries(_box.Folder["etc/containerd"]));
    }

    // https://github.com/containerd/containerd/issues/11747
    [Theory]
    [InlineData("v2.0.5 fb4c30d", "migrate")]
    [InlineData("2.0.2-0ubuntu1 ", "migrate")]
    [InlineData("v2.0.6 0123456", "dump")]
    [InlineData("v2.2.0 0123456", "dump")]
    [InlineData("1.7.24 0123456", "dump")]
    public async Task Reconfigure_VersionThatDumpsDefaults_KeepsTheSettingsOfPlugins(string version, string command)
    {
        _box.Folder.Program(
            "containerd",
            $"""
            if [ "$1" = --version ]; then echo 'containerd github.com/containerd/containerd/v2 {version}'; else echo "# $4"; fi

            """
        );

        Assert.Equal((0, ""), await RunAsync("reconfigure-containerd"));

        Assert.StartsWith($"# {command}\n", _box.Folder.Read(Settings), StringComparison.Ordinal);
    }

    // Otherwise a host that leaves its cluster would never count as clean.
    [Fact]
    public async Task Reconfigure_ContainerdWasDisabled_UndoRemovesItFromTheRecordOfEnabledUnits()
    {
        const string Record = "var/lib/clusterpanel/before/units";
        _box.Folder.Program("systemctl", "[ \"$1\" != is-enabled ]\n");
        _box.Folder.Program("containerd", "exit 0\n");
        Assert.Equal((0, ""), await RunAsync("reconfigure-containerd"));
        _box.Folder.Write(Record, "containerd\nkubelet\n");

        Assert.Equal((0, ""), await RunAsync("reconfigure-containerd-undo"));

        Assert.Equal("kubelet\n", _box.Folder.Read(Record));
    }

    [Fact]
    public async Task Reconfigure_ContainerdRejectsItsSettings_ChangesNothing()
    {
        _box.Folder.Write(Settings, "broken");
        _box.Folder.Program("containerd", "echo 'containerd: invalid' >&2\nexit 1\n");

        Assert.Equal((1, "containerd: invalid\n"), await RunAsync("reconfigure-containerd"));

        Assert.Equal("broken", _box.Folder.Read(Settings));
    }

    [Fact]
    public async Task SetAside_NoContainers_MovesProgramAndDataAndUndoReturnsThem()
    {
        _box.Folder.Write("proc/mounts", "/dev/sda1 / ext4 rw 0 0\n");
        _box.Folder.Write("var/lib/containerd/own", "data");
        _box.Folder.Program("pgrep", "exit 1\n");
        _box.Folder.Program("containerd", "exit 0\n");

        Assert.Equal((0, ""), await RunAsync("set-containerd-aside"));
        Assert.False(File.Exists(_box.Folder["bin/containerd"]));
        Assert.False(Directory.Exists(_box.Folder["var/lib/containerd"]));

        Assert.Equal((0, ""), await RunAsync("set-containerd-aside-undo"));
        Assert.Equal("data", _box.Folder.Read("var/lib/containerd/own"));
    }

    [Fact]
    public async Task SetAside_ContainersRun_ChangesNothing()
    {
        _box.Folder.Write("proc/mounts", "/dev/sda1 / ext4 rw 0 0\n");
        _box.Folder.Program("pgrep", "echo 4711\n");

        var (code, error) = await RunAsync("set-containerd-aside");

        Assert.Equal(1, code);
        Assert.StartsWith("containers run on this host", error, StringComparison.Ordinal);
        Assert.False(File.Exists(_box.Folder["calls"]));
    }

    private async Task<(int, string)> RunAsync(string name)
    {
        var result = await _box.RunAsync("set -eu\n" + ShellTexts.All[name]);
        return (result.ExitCode, result.Error);
    }
}
