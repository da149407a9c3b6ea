using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Tests.Engine;

public sealed class FailedEndTests
{
    private readonly RunnerBench _bench = new();

    [Theory]
    [InlineData("join", false)]
    [InlineData("add-on", true)]
    public void Run_StageFails_CompletesTheRecordOnlyAfterTheChange(string failing, bool isComplete)
    {
        _bench.Stage("join", 1, 1, FailingIf(failing == "join"));
        _bench.Stage("add-on", 1, 1, FailingIf(failing == "add-on")).Change(stage => stage with { FollowsChange = true });

        _bench.Run();

        Assert.Equal(DeploymentStatus.Failed, _bench.Store.Outcome);
        Assert.Equal(isComplete, _bench.Store.Spec is not null);
    }

    [Fact]
    public void Run_JudgeIsRetried_RepeatsWhatItJudges()
    {
        _bench.Stage("repair", 1, 1, RunnerBench.Pause).Stage("test", 1, 1, RunnerBench.Pause).MakeOptional();
        _bench.Stage("judge", 1, 1, RunnerBench.Pause).Change(stage => stage with { JudgesFrom = "test" });
        _bench.Seed("repair", 1, StepStatus.Succeeded);
        _bench.Seed("test", 1, StepStatus.Failed);
        _bench.SeedRetried("judge", 1);

        _bench.Run();

        Assert.Equal(["test h1 begins", "test h1 ends", "judge h1 begins", "judge h1 ends"], _bench.Events);
    }

    private static Func<StepContext, CancellationToken, Task> FailingIf(bool fails) =>
        (context, _) => fails ? throw context.Failure("It fails", "always", FailureKind.Configuration) : Task.CompletedTask;
}
