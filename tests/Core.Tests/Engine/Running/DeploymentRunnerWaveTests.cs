using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Tests.Engine;

/// <summary>Waves of hosts, and deployments that wait for an approval or their maintenance window.</summary>
public sealed class DeploymentRunnerWaveTests
{
    // The tests begin on a Friday at 03:04:05 UTC.
    private static readonly MaintenanceWindow OpenForAMinute = new([DayOfWeek.Friday], new TimeOnly(3, 0), new TimeOnly(3, 5), "UTC");
    private static readonly MaintenanceWindow Closed = new([DayOfWeek.Saturday], new TimeOnly(22, 0), new TimeOnly(4, 0), "UTC");

    private readonly RunnerBench _bench = new();

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(4)]
    public void RunAsync_Wave_LimitsTheHostsInAllStagesOfTheGroup(int hosts)
    {
        var (inside, most) = (0, 0);

        _bench
            .Stage("drain", 50, 5, (context, stop) =>
            {
                most = Math.Max(most, ++inside);
                return RunnerBench.Pause(context, stop);
            })
            .InWaves(hosts)
            .Stage("restart", 50, 5, RunnerBench.Pause, withPrevious: true)
            .Stage(
                "uncordon",
                50,
                5,
                (_, _) =>
                {
                    inside--;
                    return Task.CompletedTask;
                },
                withPrevious: true
            )
            .Run();

        Assert.Equal(hosts, most);
        Assert.Equal(DeploymentStatus.Succeeded, _bench.Store.Outcome);
    }

    [Fact]
    public void RunAsync_HostOfAWaveFails_BegunHostsFinishAndNoOtherStarts()
    {
        _bench
            .Stage("drain", 50, 5, RunnerBench.Pause)
            .InWaves(2)
            .Stage(
                "restart",
                50,
                5,
                async (context, stop) =>
                {
                    if (context.Target.HostName == "h1")
                    {
                        throw new CommandFailedException("h1", "Restart", 1, ["it does not start"]);
                    }

                    await Task.Delay(TimeSpan.FromMinutes(5), context.Time, stop);
                },
                withPrevious: true
            )
            .Run();

        Assert.Equal(["drain h1", "drain h2", "restart h2"], Ended());
        Assert.Equal(DeploymentStatus.Failed, _bench.Store.Outcome);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(1, "drain h2")]
    [InlineData(2, "drain h2", "drain h4", "drain h5")]
    public void RunAsync_SomeHostsMayFail_OthersStartUntilMoreHave(int mostFailed, params string[] ended)
    {
        _bench
            .Stage("drain", 1, 5, (context, stop) =>
                context.Target.HostName is "h1" or "h3"
                    ? throw new CommandFailedException(context.Target.HostName, "Drain", 1, ["a budget prevents it"])
                    : RunnerBench.Pause(context, stop)
            )
            .InWaves(1, mostFailed)
            .Run();

        Assert.Equal(ended, Ended());
        Assert.Equal(DeploymentStatus.Failed, _bench.Store.Outcome);
    }

    [Fact]
    public void RunAsync_FailedHostOfAWaveIsSkipped_TheOthersStart()
    {
        _bench.Seed("drain", 5, StepStatus.Failed);
        _bench.Store.Ask(RequestKind.Skip, Samples.HostId(5));

        _bench.Stage("drain", 50, 5, RunnerBench.Pause).InWaves(1).Run();

        Assert.Equal(["drain h1", "drain h2", "drain h3", "drain h4"], Ended());
        Assert.Equal(DeploymentStatus.Succeeded, _bench.Store.Outcome);
    }

    [Fact]
    public void RunAsync_FailedHostOfAWaveIsNotRetried_NoOtherStarts()
    {
        _bench.Seed("drain", 5, StepStatus.Failed);

        _bench.Stage("drain", 50, 5, RunnerBench.Pause).InWaves(1).Run();

        Assert.Empty(_bench.Events);
        Assert.Equal(DeploymentStatus.Failed, _bench.Store.Outcome);
    }

    [Fact]
    public void RunAsync_OutsideOfItsWindow_WaitsAndChangesNothing()
    {
        _bench.Start = new DeploymentStart(Closed, false);

        _bench.Stage("drain", 50, 5, RunnerBench.Pause).Run();

        Assert.Empty(_bench.Events);
        Assert.Equal(
            (DeploymentStatus.Waiting, "Waits for its maintenance window: Saturday, 22:00 to 04:00 (UTC)."),
            (_bench.Store.Outcome, _bench.Store.Reason)
        );
    }

    [Fact]
    public void RunAsync_WindowCloses_CompletesBegunHostsAndWaits()
    {
        _bench.Start = new DeploymentStart(OpenForAMinute, false);

        _bench
            .Stage("drain", 50, 5, (context, stop) => Task.Delay(TimeSpan.FromSeconds(50), context.Time, stop))
            .InWaves(1)
            .Stage("restart", 50, 5, RunnerBench.Pause, withPrevious: true)
            .Stage("later", 50, 1, RunnerBench.Pause)
            .Run();

        // 03:04:05, 03:04:56, and then the window is closed.
        Assert.Equal(["drain h1", "restart h1", "drain h2", "restart h2"], Ended());
        Assert.Equal(DeploymentStatus.Waiting, _bench.Store.Outcome);
        Assert.Null(_bench.Store.Spec);
    }

    [Fact]
    public void RunAsync_ResumedOutsideOfItsWindow_CompletesOnlyBegunHosts()
    {
        _bench.Start = new DeploymentStart(Closed, false);
        _bench.Seed("drain", 2, StepStatus.Succeeded);

        _bench.Stage("drain", 50, 5, RunnerBench.Pause).InWaves(1).Stage("restart", 50, 5, RunnerBench.Pause, withPrevious: true).Run();

        Assert.Equal(["restart h2"], Ended());
        Assert.Equal(DeploymentStatus.Waiting, _bench.Store.Outcome);
    }

    [Fact]
    public void RunAsync_WindowClosesBeforeAStageThatAllowsIt_PausesThere()
    {
        _bench.Start = new DeploymentStart(OpenForAMinute, false);

        _bench
            .Stage("lists", 50, 1, (context, stop) => Task.Delay(TimeSpan.FromMinutes(2), context.Time, stop))
            .Stage("master1", 50, 1, RunnerBench.Pause)
            .Stage("master2", 50, 1, RunnerBench.Pause)
            .MakePausable()
            .Run();

        Assert.Equal(["lists h1", "master1 h1"], Ended());
        Assert.Equal(DeploymentStatus.Waiting, _bench.Store.Outcome);
    }

    [Theory]
    [InlineData(false, DeploymentStatus.Waiting, "Waits for the approval of another user.")]
    [InlineData(true, DeploymentStatus.Succeeded, null)]
    public void RunAsync_NeedsApproval_WaitsForIt(bool approved, DeploymentStatus outcome, string? reason)
    {
        _bench.Start = new DeploymentStart(null, true);
        if (approved)
        {
            _bench.Store.Ask(RequestKind.Approve);
        }

        _bench.Stage("drain", 50, 1, RunnerBench.Pause).Run();

        Assert.Equal((outcome, reason), (_bench.Store.Outcome, _bench.Store.Reason));
    }

    [Fact]
    public void RunAsync_UserStartsItNow_IgnoresTheWindowButNotTheApproval()
    {
        _bench.Start = new DeploymentStart(Closed, true);
        _bench.Store.Ask(RequestKind.StartNow);
        _bench.Stage("drain", 50, 1, RunnerBench.Pause).Run();
        Assert.Equal(DeploymentStatus.Waiting, _bench.Store.Outcome);

        _bench.Store.Ask(RequestKind.Approve);
        _bench.Run();

        Assert.Equal(DeploymentStatus.Succeeded, _bench.Store.Outcome);
    }

    private IEnumerable<string> Ended() =>
        _bench.Events.Where(e => e.EndsWith(" ends", StringComparison.Ordinal)).Select(e => e[..^" ends".Length]);
}
