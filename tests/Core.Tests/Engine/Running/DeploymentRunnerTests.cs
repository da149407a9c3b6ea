using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Tests.Fakes;

namespace ClusterPanel.Core.Tests.Engine;

public sealed class DeploymentRunnerTests
{
    private readonly RunnerBench _bench = new();

    [Fact]
    public void RunAsync_AllStepsSucceed_RunsStagesInOrderAndSetsReady()
    {
        _bench.Stage("first", 50, 3, RunnerBench.Pause).Stage("second", 1, 2, RunnerBench.Pause).Run();

        Assert.Equal(
            ["first", "first", "first", "first", "first", "first", "second", "second", "second", "second"],
            _bench.Events.Select(e => e.Split(' ')[0])
        );
        Assert.Equal(["second h1 begins", "second h1 ends", "second h2 begins", "second h2 ends"], _bench.Events[6..]);
        Assert.Equal(DeploymentStatus.Succeeded, _bench.Store.Outcome);
        Assert.Null(_bench.Store.Reason);
        Assert.Equal(Samples.Spec().Members, _bench.Store.Spec!.Members);
        Assert.All(_bench.Store.Attempts, a => Assert.Equal(StepStatus.Succeeded, a.Status));
        Assert.All(_bench.Store.Attempts, a => Assert.NotNull(a.EndedAt));
        Assert.Equal(5, _bench.Store.Attempts.Count);
    }

    [Theory]
    [InlineData(1, 1)]
    [InlineData(2, 2)]
    [InlineData(5, 5)]
    [InlineData(50, 5)]
    public void RunAsync_WidthOfAStage_IsUsedAndNotExceeded(int width, int expected)
    {
        var (now, most) = (0, 0);

        _bench
            .Stage("wide", width, 5, async (context, stop) =>
            {
                most = Math.Max(most, ++now);
                await Task.Delay(TimeSpan.FromSeconds(1), context.Time, stop);
                now--;
            })
            .Run();

        Assert.Equal(expected, most);
        Assert.Equal(DeploymentStatus.Succeeded, _bench.Store.Outcome);
    }

    [Fact]
    public void RunAsync_SlowHost_DoesNotBlockTheOthers()
    {
        _bench
            .Stage("wide", 2, 4, (context, stop) =>
                Task.Delay(TimeSpan.FromSeconds(context.Target.HostName == "h1" ? 60 : 1), context.Time, stop)
            )
            .Run();

        Assert.Equal("wide h1 ends", _bench.Events[^1]);
        Assert.Equal(4, _bench.Events.Count(e => e.EndsWith("ends", StringComparison.Ordinal)));
    }

    [Fact]
    public void RunAsync_StageWithPrevious_HostsContinueWithoutWaitingForOthers()
    {
        _bench
            .Stage("prepare", 50, 2, (context, stop) =>
                Task.Delay(TimeSpan.FromSeconds(context.Target.HostName == "h1" ? 1 : 60), context.Time, stop)
            )
            .Stage("join", 1, 3, RunnerBench.Pause, withPrevious: true)
            .Stage("last", 50, 1, RunnerBench.Pause)
            .Run();

        Assert.True(
            _bench.Events.IndexOf("join h3 begins") < _bench.Events.IndexOf("prepare h1 ends"),
            "A host that is in the second stage only begins at once."
        );
        Assert.True(
            _bench.Events.IndexOf("join h1 ends") < _bench.Events.IndexOf("prepare h2 ends"),
            "A quick host waited for a slow one."
        );
        Assert.True(
            _bench.Events.IndexOf("prepare h2 ends") < _bench.Events.IndexOf("join h2 begins"),
            "A host began a stage before it was through the one before."
        );
        Assert.Equal(["last h1 begins", "last h1 ends"], _bench.Events[^2..]);
    }

    [Fact]
    public void RunAsync_HostFailsBeforeAStageWithPrevious_OthersCompleteItAndNoLaterStageStarts()
    {
        _bench
            .Stage("prepare", 50, 3, (context, stop) =>
            {
                FailOn("h1", context);
                // One at a time, so that it is known which host reaches the next stage first.
                return Task.Delay(TimeSpan.FromMinutes(context.Target.HostName == "h2" ? 1 : 5), context.Time, stop);
            })
            .Stage("join", 1, 3, RunnerBench.Pause, withPrevious: true)
            .Stage("last", 50, 1, RunnerBench.Pause)
            .Run();

        Assert.Equal(
            ["join h2 begins", "join h2 ends", "join h3 begins", "join h3 ends"],
            _bench.Events.Where(e => !e.StartsWith("prepare", StringComparison.Ordinal))
        );
        Assert.StartsWith("Title of prepare failed on h1: ", _bench.Store.Reason);
    }

    [Fact]
    public void RunAsync_HostFailsInAWideStage_OthersFinishAndNoLaterStageStarts()
    {
        _bench
            .Stage("wide", 2, 4, async (context, stop) =>
            {
                await RunnerBench.Pause(context, stop);
                FailOn("h1", context);
            })
            .Stage("later", 50, 4, RunnerBench.Pause)
            .Run();

        Assert.Equal(DeploymentStatus.Failed, _bench.Store.Outcome);
        Assert.StartsWith("Title of wide failed on h1: ", _bench.Store.Reason);
        Assert.Equal(StepStatus.Failed, _bench.Store.AttemptOf("wide", 1).Status);
        Assert.All([2, 3, 4], i => Assert.Equal(StepStatus.Succeeded, _bench.Store.AttemptOf("wide", i).Status));
        Assert.DoesNotContain(_bench.Store.Attempts, a => a.Stage == "later");
        Assert.Null(_bench.Store.Spec);
    }

    [Fact]
    public void RunAsync_HostFailsInAStageOfWidthOne_NoOtherHostStarts()
    {
        _bench
            .Stage("narrow", 1, 3, (context, _) =>
            {
                FailOn("h1", context);
                return Task.CompletedTask;
            })
            .Run();

        Assert.Equal(["narrow h1 begins"], _bench.Events);
        Assert.Equal(DeploymentStatus.Failed, _bench.Store.Outcome);
        Assert.Single(_bench.Store.Attempts);
    }

    [Fact]
    public void RunAsync_PackageIsMissingAndNotNeeded_Runs()
    {
        _bench.Packages.Packages.Clear();

        _bench.Stage("first", 50, 1, RunnerBench.Pause).Run();

        Assert.Equal(DeploymentStatus.Succeeded, _bench.Store.Outcome);
    }

    [Fact]
    public void RunAsync_PackageIsMissing_FailsAndSaysSo()
    {
        _bench.Packages.Packages.Clear();

        _bench.Stage("sends", 50, 1, RunnerBench.Pause).Run();

        Assert.Empty(_bench.Events);
        Assert.Equal(DeploymentStatus.Failed, _bench.Store.Outcome);
        Assert.Contains("no longer registered", _bench.Store.Reason);
    }

    [Fact]
    public void RunAsync_ClusterWasDeleted_IsInterrupted()
    {
        _bench.Clusters.Clusters.Clear();

        _bench.Stage("first", 50, 1, RunnerBench.Pause).Run();

        Assert.Equal(DeploymentStatus.Interrupted, _bench.Store.Outcome);
    }

    [Fact]
    public void RunAsync_Succeeds_ClosesEverySession()
    {
        _bench.Stage("first", 50, 5, (context, _) => context.ChangeAsync(FakeStep.Change)).Run();

        Assert.Equal(5, _bench.Sessions.Ran.Count);
        Assert.Equal(0, _bench.Sessions.Open);
    }

    [Fact]
    public void RunAsync_Activity_IsStoredWhileTheAttemptRuns()
    {
        var activities = new List<string?>();
        _bench.Store.OnAttempt = a => activities.Add(a.Activity?.English);
        var tries = 0;

        _bench
            .Stage("first", 50, 1, (context, stop) =>
                context.UntilAsync(new Wait("the moon", TimeSpan.FromMinutes(1), "clouds"), () =>
                    Task.FromResult<Message?>(++tries < 6 ? "it is behind a cloud" : null)
                )
            )
            .Run();

        Assert.Contains(activities, a =>
            a?.StartsWith(
                "Waiting for the moon since 03:04:05, until 03:05:05 UTC: it is behind a cloud. Likely cause: clouds.",
                StringComparison.Ordinal
            ) == true
        );
        Assert.Null(_bench.Store.AttemptOf("first", 1).Activity);
    }

    [Fact]
    public void RunAsync_CommandPrintsTheSshPassword_IsHiddenInLogFailureAndEvidence()
    {
        _bench.Sessions.Respond = (_, command, _) =>
            Task.FromResult(
                command.Summary == "Check for full disks"
                    ? FakeSessions.Ok("")
                    : FakeSessions.Result(
                        command.Summary == "Change for first" ? 1 : 0,
                        $"clusterpanel-evidence journal\nthe password is {FakeCredentialStore.Password}\n",
                        $"refused: {FakeCredentialStore.Password}\n"
                    )
            );

        _bench.Stage("first", 50, 1, (context, _) => context.ChangeAsync(FakeStep.Change)).Run();

        var failure = _bench.Store.AttemptOf("first", 1).Failure!;
        var everything = string.Join(
            '\n',
            [.. _bench.Store.LogTexts, _bench.Store.Reason!, failure.Message, .. failure.LastLines, .. failure.Evidence.Select(e => e.Text)]
        );
        Assert.DoesNotContain(FakeCredentialStore.Password, everything);
        Assert.Contains("the password is [redacted]", failure.Evidence.Single().Text);
        Assert.Contains("refused: [redacted]", failure.LastLines);
    }

    [Fact]
    public void RunAsync_LinesOfOneHost_KeepTheirOrder()
    {
        _bench.Sessions.Respond = (_, _, _) => Task.FromResult(FakeSessions.Ok("one\ntwo\n"));

        _bench
            .Stage("first", 50, 1, async (context, stop) =>
            {
                await context.SayAsync("before");
                await context.ChangeAsync(FakeStep.Change);
                await context.SayAsync("after");
            })
            .Run();

        Assert.Equal(
            [
                "Test: started.",
                "Title of first.",
                "before",
                "Change for first",
                "one",
                "two",
                "after",
                "Title of first: done.",
                "The deployment has ended: Succeeded.",
            ],
            _bench.Store.LogTexts
        );
        Assert.Equal(Enumerable.Range(1, 9).Select(i => (long)i), _bench.Store.Log.Select(l => l.Sequence));
        Assert.Equal(("first", "h1", LineSource.Output), (_bench.Store.Log[4].Stage, _bench.Store.Log[4].Host, _bench.Store.Log[4].Stream));
    }

    private static void FailOn(string host, StepContext context)
    {
        if (context.Target.HostName == host)
        {
            throw new CommandFailedException(host, "Do something", 3, ["it is broken"]);
        }
    }
}
