using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Tests.Fakes;

namespace ClusterPanel.Core.Tests.Engine;

/// <summary>What runs after a retry, or when another process continues.</summary>
public sealed class DeploymentRunnerResumeTests
{
    private readonly RunnerBench _bench = new();

    [Fact]
    public void RunAsync_SucceededEarlier_IsNotRunAgain()
    {
        _bench.Seed("first", 1, StepStatus.Succeeded);
        _bench.Seed("first", 2, StepStatus.Skipped);
        _bench.SeedRetried("first", 3);

        _bench.Stage("first", 50, 3, RunnerBench.Pause).Run();

        Assert.Equal(["first h3 begins", "first h3 ends"], _bench.Events);
        Assert.Equal(StepStatus.Failed, _bench.Store.AttemptOf("first", 3, 1).Status);
        Assert.Equal(StepStatus.Succeeded, _bench.Store.AttemptOf("first", 3, 2).Status);
        Assert.Equal(DeploymentStatus.Succeeded, _bench.Store.Outcome);
    }

    // Between the runs somebody may have uncordoned the node, so it may have pods again.
    [Fact]
    public void RunAsync_DrainedInAnEarlierRun_DrainsAgainIfTheNodeStillExists()
    {
        _bench.Stage("drain-node", 50, 2, RunnerBench.Pause).Stage("delete-node", 50, 2, RunnerBench.Pause);
        _bench.Seed("drain-node", 1, StepStatus.Succeeded);
        _bench.Seed("drain-node", 2, StepStatus.Succeeded);
        _bench.Seed("delete-node", 2, StepStatus.Succeeded);

        _bench.Run();

        Assert.Equal(["drain-node h1 begins", "drain-node h1 ends", "delete-node h1 begins", "delete-node h1 ends"], _bench.Events);
        Assert.Equal(2, _bench.Store.Attempts.Single(a => a.Stage == "drain-node" && a.HostId == Samples.HostId(1) && a.Number > 1).Number);
        Assert.Equal(DeploymentStatus.Succeeded, _bench.Store.Outcome);
    }

    // Only the stage that cordons notes that the node is to be uncordoned. After a drain alone, it would stay cordoned.
    [Fact]
    public void RunAsync_DrainedForAMaintenance_CordonsAgainBeforeItDrains()
    {
        SeedMaintenance();

        _bench.Run();

        Assert.Equal(["cordon h1 begins", "drain-node h1 begins", "uncordon-node h1 begins"], Begun());
    }

    [Fact]
    public void RunAsync_InterruptedWhileItUncordoned_DoesNotDrainAgain()
    {
        SeedMaintenance();
        _bench.Seed("uncordon-node", 1, StepStatus.Running);

        _bench.Run();

        Assert.Equal(["uncordon-node h1 begins"], Begun());
    }

    [Fact]
    public void RunAsync_RetryOfAGroup_ContinuesAtTheStageOfEachHost()
    {
        _bench.Seed("prepare", 1, StepStatus.Succeeded);
        _bench.Seed("join", 1, StepStatus.Succeeded);
        _bench.Seed("prepare", 2, StepStatus.Succeeded);
        _bench.SeedRetried("join", 2);
        _bench.SeedRetried("prepare", 3);

        _bench.Stage("prepare", 50, 3, RunnerBench.Pause).Stage("join", 1, 3, RunnerBench.Pause, withPrevious: true).Run();

        Assert.Equal(
            ["join h2 begins", "join h2 ends", "join h3 begins", "join h3 ends", "prepare h3 begins", "prepare h3 ends"],
            _bench.Events.Order(StringComparer.Ordinal)
        );
        Assert.Equal(DeploymentStatus.Succeeded, _bench.Store.Outcome);
    }

    [Fact]
    public void RunAsync_AttemptWasInterrupted_ContinuesWithTheSameNumber()
    {
        _bench.Seed("first", 1, StepStatus.Failed);
        var cut = _bench.Seed("first", 1, StepStatus.Running, number: 2);

        _bench.Stage("first", 50, 1, RunnerBench.Pause).Run();

        Assert.Equal(2, _bench.Store.Attempts.Count);
        Assert.Equal(StepStatus.Succeeded, _bench.Store.AttemptOf("first", 1, 2).Status);
        Assert.Equal(cut.Id, _bench.Store.AttemptOf("first", 1, 2).Id);
        Assert.Contains(_bench.Sessions.Ran, r =>
            r.Command.Script == BackgroundUnit.ListStarted(BackgroundUnit.Prefix(Samples.DeploymentId, "first", "h1", 2))
        );
    }

    // The other masters do the work for a master that is off.
    [Fact]
    public void RunAsync_InterruptedWithoutBackgroundCommands_DoesNotQueryTheTarget()
    {
        _bench.Seed("first", 1, StepStatus.Running);

        _bench.Stage("first", 50, 1, RunnerBench.Pause).WithoutBackground().Run();

        Assert.Equal(StepStatus.Succeeded, _bench.Store.AttemptOf("first", 1, 1).Status);
        Assert.Empty(_bench.Sessions.Ran);
    }

    [Fact]
    public void RunAsync_UnitOfAnInterruptedAttemptStillRuns_IsFollowedToItsEndFirst()
    {
        _bench.Seed("first", 1, StepStatus.Running);
        var unit = BackgroundUnit.For(Samples.DeploymentId, "first", "h1", 1, "long");
        var answers = new Queue<string>(["running 6 0 -\nbegun\n", "ended 4 0 0\nend\n"]);
        _bench.Sessions.Respond = (_, command, _) =>
            Task.FromResult(
                FakeSessions.Ok(
                    command.Summary.English.StartsWith("Check for commands", StringComparison.Ordinal) ? unit.Name + "\n"
                    : command.Summary == $"Follow {unit.Name}" ? answers.Dequeue()
                    : ""
                )
            );

        _bench
            .Stage("first", 50, 1, (_, _) =>
            {
                _bench.Events.Add($"answers left: {answers.Count}");
                return Task.CompletedTask;
            })
            .Run();

        Assert.Equal(["first h1 begins", "answers left: 0", "first h1 ends"], _bench.Events);
        Assert.Equal(["begun", "end"], _bench.Store.Log.Where(l => l.Stream == LineSource.Output).Select(l => l.Text));
        Assert.Equal(new StreamOffsets(unit.Name, 10, 0), _bench.Store.Offsets[unit.Name]);
    }

    [Fact]
    public void RunAsync_BackgroundCommandWasReadBefore_ContinuesAfterTheStoredOffsets()
    {
        var unit = BackgroundUnit.For(Samples.DeploymentId, "first", "h1", 1, "long");
        _bench.Store.Offsets[unit.Name] = new StreamOffsets(unit.Name, 6, 3);
        _bench.Sessions.Respond = (_, command, _) =>
            Task.FromResult(FakeSessions.Ok(command.Summary == $"Follow {unit.Name}" ? "ended 4 0 0\nend\n" : ""));

        _bench.Stage("first", 50, 1, (context, _) => context.RunInBackgroundAsync(FakeStep.LongChange)).Run();

        Assert.Contains(_bench.Sessions.Ran, r => r.Command.Script == unit.Follow(6, 3));
        Assert.Equal(new StreamOffsets(unit.Name, 10, 3), _bench.Store.Offsets[unit.Name]);
    }

    private void SeedMaintenance()
    {
        _bench.Stage("cordon", 1, 1, RunnerBench.Pause).Cordoning();
        _bench.Stage("drain-node", 1, 1, RunnerBench.Pause).Stage("uncordon-node", 1, 1, RunnerBench.Pause);
        _bench.Seed("cordon", 1, StepStatus.Succeeded);
        _bench.Seed("drain-node", 1, StepStatus.Succeeded);
    }

    private IEnumerable<string> Begun() => _bench.Events.Where(e => e.EndsWith(" begins", StringComparison.Ordinal));
}
