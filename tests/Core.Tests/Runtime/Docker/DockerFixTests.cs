using ClusterPanel.Core.Tests.Shell;

namespace ClusterPanel.Core.Tests.Runtime;

/// <summary>Starts a Docker that the host has, and undoes it.</summary>
public sealed class DockerFixTests : IDisposable
{
    private const string Record = "var/lib/clusterpanel/before/units";
    private readonly Sandbox _box = new();

    public DockerFixTests() => _box.Folder.Write(Record, "docker\nkubelet\n");

    public void Dispose() => _box.Dispose();

    // The record of enabled units is made after the fix.
    [Theory]
    [InlineData(false, "enable -q --now docker\nenable -q --now docker\nstop docker\ndisable -q docker\n", "kubelet\n")]
    [InlineData(true, "enable -q --now docker\nenable -q --now docker\nstop docker\n", "docker\nkubelet\n")]
    public async Task Start_Twice_AndUndoLeaveDockerAsItWas(bool enabled, string calls, string record)
    {
        _box.Folder.Program(
            "systemctl",
            $$"""
            case $1 in
              is-enabled) [ {{(enabled ? "yes" : "no")}} = yes ] || [ -e {{_box.Folder.Path}}/calls ] ;;
              *) echo "$*" >> {{_box.Folder.Path}}/calls ;;
            esac

            """
        );

        Assert.Equal((0, ""), await RunAsync("start-docker"));
        Assert.Equal((0, ""), await RunAsync("start-docker"));
        Assert.Equal((0, ""), await RunAsync("start-docker-undo"));

        Assert.Equal(calls, _box.Folder.Read("calls"));
        Assert.Equal(record, _box.Folder.Read(Record));
        Assert.Equal([_box.Folder["var/lib/clusterpanel/before"]], Directory.GetFileSystemEntries(_box.Folder["var/lib/clusterpanel"]));
    }

    private async Task<(int, string)> RunAsync(string name)
    {
        var result = await _box.RunAsync("set -eu\n" + ShellTexts.All[name]);
        return (result.ExitCode, result.Error);
    }
}
