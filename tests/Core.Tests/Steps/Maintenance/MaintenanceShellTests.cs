using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Steps;
using ClusterPanel.Core.Tests.Shell;

namespace ClusterPanel.Core.Tests.Steps;

/// <summary>
/// Runs the scripts of the maintenance in a folder of the test. The one that restarts a host runs without the program that would do so: it
/// could restart this machine.
/// </summary>
public sealed class MaintenanceShellTests : IDisposable
{
    private readonly Sandbox _box = new();

    public MaintenanceShellTests() =>
        _box.Folder.Program(
            "kubectl",
            $"""
            case "$*" in
              *" get nodes "*) cat {_box.Folder.Path}/nodes ;;
              *" get node "*) cat {_box.Folder.Path}/node ;;
              *) echo "$*" | sed 's/.*=20s //' >> {_box.Folder.Path}/calls ;;
            esac

            """
        );

    public void Dispose() => _box.Dispose();

    [Theory]
    [InlineData("h4||True\nh5||True\n", 0, "")]
    [InlineData("h4||True\nh5||False\n", 1, "h5 is not Ready\n")]
    [InlineData("h1|true|True\nh4||True\nh5||Unknown\n", 1, "h1 is cordoned, h5 is not Ready\n")]
    [InlineData("h4||False\nh5||False\n", 0, "")]
    [InlineData("h4|true|True\nh5||False\n", 0, "")]
    public async Task OtherNodes_EachState_AllowsOneUnavailableNode(string nodes, int exitCode, string output)
    {
        _box.Folder.Write("nodes", nodes);

        var result = await _box.RunPlannedAsync("enter-maintenance", "h4", "other-nodes");

        Assert.Equal((exitCode, output, ""), (result.ExitCode, result.Output, result.Error));
    }

    [Theory]
    [InlineData("\n", 1)]
    [InlineData("h5\n", 0)]
    [InlineData("h50 h5\n", 0)]
    [InlineData("h50\n", 1)]
    public async Task OtherNodes_UserHasSkippedOne_DoesNotCount(string skipped, int exitCode)
    {
        _box.Folder.Write("nodes", "h4||True\nh5|true|False\n");

        Assert.Equal(exitCode, (await _box.RunPlannedAsync("enter-maintenance", "h4", "other-nodes", skipped)).ExitCode);
    }

    [Theory]
    [InlineData("h4||True\nh5|true|True\n", 0)]
    [InlineData("h4||True\nh5|true|False\n", 1)]
    public async Task OtherNodes_OneStaysCordoned_CountsOnlyWhileItIsNotReady(string nodes, int exitCode)
    {
        _box.Folder.Write("nodes", nodes);
        var check = new EnterMaintenance()
            .Commands(Samples.Input(), Samples.Member(4, NodeRole.Worker), new MaintenanceLimits { StayCordoned = ["h5"] })
            .Single(c => c.Key == "other-nodes");

        Assert.Equal(exitCode, (await _box.RunAsync(check.Script)).ExitCode);
    }

    [Theory]
    [InlineData("", "annotate --overwrite node h4 clusterpanel-cordoned=true\ncordon h4\n")]
    [InlineData("true", null)]
    public async Task Cordon_Node_MarksOnlyOneThatWasSchedulable(string unschedulable, string? calls)
    {
        _box.Folder.Write("nodes", "h4||True\n");
        _box.Folder.Write("node", unschedulable);

        var result = await _box.RunPlannedAsync("enter-maintenance", "h4", "cordon");

        Assert.Equal((0, ""), (result.ExitCode, result.Error));
        Assert.Equal(calls, File.Exists(_box.Folder["calls"]) ? _box.Folder.Read("calls") : null);
    }

    // The node may be somebody else's. The panel tries again.
    [Fact]
    public async Task Cordon_NodeCannotBeRead_FailsAndMarksNothing()
    {
        _box.Folder.Write("nodes", "h4||True\n");

        var result = await _box.RunPlannedAsync("enter-maintenance", "h4", "cordon");

        Assert.Equal((1, false), (result.ExitCode, File.Exists(_box.Folder["calls"])));
    }

    [Fact]
    public async Task Cordon_NodeThatStaysCordoned_LosesTheMarkOfAnEarlierMaintenance()
    {
        _box.Folder.Write("nodes", "h4|true|True\n");
        _box.Folder.Write("node", "true");
        var cordon = new EnterMaintenance()
            .Commands(Samples.Input(), Samples.Member(4, NodeRole.Worker), new MaintenanceLimits(Uncordons: false))
            .Single(c => c.Key == "cordon");

        await _box.RunAsync(Samples.Fence.Guard(cordon.Script));

        Assert.Equal("annotate --overwrite node h4 clusterpanel-cordoned-\ncordon h4\n", _box.Folder.Read("calls"));
    }

    [Theory]
    [InlineData("true|true", "marked\n")]
    [InlineData("true|", "cordoned\n")]
    [InlineData("|true", "marked\n")]
    [InlineData("|", "schedulable\n")]
    public async Task CordonState_EachNode_SaysWhoCordonedIt(string node, string state)
    {
        _box.Folder.Write("node", node);

        Assert.Equal(state, (await _box.RunPlannedAsync("uncordon-node", "h4", "cordon-state")).Output);
    }

    [Fact]
    public async Task Command_AnyExitCode_IsNotTakenForOneOfTheFence()
    {
        var result = await RunAsync("echo \"it's $DEBIAN_FRONTEND\"\npwd\nexit 76");

        Assert.Equal((1, "it's noninteractive\n/\n", "the command exited with 76\n"), (result.ExitCode, result.Output, result.Error));
    }

    [Fact]
    public async Task Command_HostRestartsEachTime_RunsTwiceAtMost()
    {
        var results = new List<int>();
        foreach (var boot in new[] { "first", "second", "third" })
        {
            _box.Folder.Write("proc/sys/kernel/random/boot_id", boot + "\n");
            results.Add((await RunAsync("true")).ExitCode);
        }

        Assert.Equal([0, 0, 1], results);
    }

    // After a lost connection, the panel starts a failed background command again.
    [Fact]
    public async Task Command_FailedAndStartedAgain_DoesNotRunTwice()
    {
        var command = $"echo done >> {_box.Folder.Path}/work\nexit 3";

        Assert.Equal("the command exited with 3\n", (await RunAsync(command)).Error);
        var again = await RunAsync(command);

        Assert.Equal(1, again.ExitCode);
        Assert.StartsWith("the command did not succeed", again.Error, StringComparison.Ordinal);
        Assert.Equal("done\n", _box.Folder.Read("work"));
    }

    [Theory]
    [InlineData(124)]
    [InlineData(137)]
    public async Task Command_TakesTooLong_IsStoppedAndSaysSo(int code)
    {
        _box.Folder.Program("timeout", $"""echo "$*" | sed 's/ sh .*//'; exit {code}""");

        var result = await RunAsync("sleep 9999");

        Assert.Equal(
            (1, "-k 30 30m\n", $"the command was stopped with {code}, probably at its timeout of 30 min\n"),
            (result.ExitCode, result.Output, result.Error)
        );
    }

    [Theory]
    [InlineData("6.1.0-18-amd64", "6.1.0-9-amd64 6.1.0-18-amd64", false)]
    [InlineData("6.1.0-18-amd64", "6.1.0-18-amd64 6.1.0-21-amd64", true)]
    [InlineData("6.1.0-18-amd64", "6.1.0-18-amd64 6.1.0-21-cloud-amd64", false)]
    [InlineData("6.12.38+deb13-amd64", "6.12.38+deb13-amd64 6.12.43+deb13-amd64", true)]
    [InlineData("5.15.0-91-generic", "5.15.0-91-generic 5.15.0-101-generic", true)]
    [InlineData("5.14.0-427.13.1.el9_4.x86_64", "5.14.0-427.13.1.el9_4.x86_64 5.14.0-503.11.1.el9_5.x86_64", true)]
    [InlineData("5.14.0-427.13.1.el9_4.x86_64", "0-rescue-1b2c 5.14.0-427.13.1.el9_4.x86_64", false)]
    [InlineData("4.18.0-553.el8_10.x86_64", "4.18.0-553.22.1.el8_10.x86_64", true)]
    [InlineData("3.10.0-1160.119.1.el7.x86_64", "3.10.0-1160.el7.x86_64 3.10.0-1160.119.1.el7.x86_64", false)]
    [InlineData("5.14.0-427.el9.aarch64", "5.14.0-503.el9.aarch64+64k", false)]
    [InlineData("6.12.43+deb13-amd64", "6.12.74+deb13+1-amd64", true)]
    [InlineData("6.12.74+deb13+1-amd64", "6.12.74+deb13-amd64 6.12.80+deb13-cloud-amd64", false)]
    [InlineData("5.10.0-custom", "", false)]
    public async Task RestartState_InstalledKernels_AsksForANewerOneOfTheSameKind(string running, string installed, bool needed)
    {
        _box.Folder.Program("uname", $"echo {running}\n");
        _box.Folder.Program("needs-restarting", "exit 0\n");
        Directory.CreateDirectory(_box.Folder["boot"]);
        foreach (var kernel in installed.Split(' ', StringSplitOptions.RemoveEmptyEntries))
        {
            _box.Folder.Write($"boot/vmlinuz-{kernel}", "");
        }

        Assert.Equal(needed ? "needed: kernel" : "not needed", (await StateAsync()).Split('\n')[0][..(needed ? 14 : 10)]);
    }

    [Fact]
    public async Task RestartState_Requested_IsOnlyAboutTheSameDeployment()
    {
        _box.Folder.Program("uname", "echo 5.10.0-custom\n");
        _box.Folder.Program("needs-restarting", "exit 0\n");
        _box.Folder.Write("proc/sys/kernel/random/boot_id", "new\n");

        _box.Folder.Write("var/lib/clusterpanel/restart", $"{Samples.DeploymentId} new\n");
        Assert.Equal("restarting\n", await StateAsync());
        _box.Folder.Write("var/lib/clusterpanel/restart", $"{Samples.DeploymentId} old\n");
        Assert.Equal("restarted\n", await StateAsync());
        _box.Folder.Write("var/lib/clusterpanel/restart", $"{Guid.NewGuid()} old\n");
        Assert.Equal("not needed\n", await StateAsync());
    }

    [Fact]
    public async Task Restart_CannotBeRequested_IsNotExpectedByARetry()
    {
        var script = Sandbox.Planned("restart-host", "h4", "restart").Replace("systemd-run", "false", StringComparison.Ordinal);
        Assert.Contains("\nfalse --quiet", script, StringComparison.Ordinal);
        Assert.DoesNotContain("systemd-run", script, StringComparison.Ordinal);

        var result = await _box.RunAsync(script, $"{Samples.DeploymentId}\n");

        Assert.Equal((1, ""), (result.ExitCode, result.Error));
        Assert.False(File.Exists(_box.Folder["var/lib/clusterpanel/restart"]));
    }

    [Theory]
    [InlineData("run/reboot-required")]
    [InlineData("run/reboot-needed")]
    public async Task RestartState_FileOfTheDistribution_AsksForARestart(string file)
    {
        _box.Folder.Write(file, "");

        Assert.Equal($"needed: /{file} exists\n", _box.Globalize(await StateAsync()));
    }

    private async Task<string> StateAsync() =>
        (await _box.RunPlannedAsync("restart-host", "h4", "restart-state", $"{Samples.DeploymentId}\n")).Output;

    private Task<ToolResult> RunAsync(string command) =>
        _box.RunAsync(
            Samples.Fence.Guard(
                new RunCommand().Commands(Samples.Input(), Samples.Member(4, NodeRole.Worker), new CommandOptions(command)).Single().Script
            )
        );
}
