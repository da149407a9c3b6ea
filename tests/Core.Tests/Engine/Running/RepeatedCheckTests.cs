using ClusterPanel.Core.Engine;

namespace ClusterPanel.Core.Tests.Engine;

/// <summary>Checks that a later step relies on, such as that for edits by hand.</summary>
public sealed class RepeatedCheckTests
{
    private readonly RunnerBench _bench = new();

    private string Begun =>
        string.Join(' ', _bench.Events.Where(e => e.EndsWith("h1 begins", StringComparison.Ordinal)).Select(e => e.Split(' ')[0]));

    [Theory]
    [InlineData(null, "check overwrite")]
    [InlineData(StepStatus.Canceled, "check overwrite")]
    [InlineData(StepStatus.Running, "overwrite")]
    [InlineData(StepStatus.Succeeded, "")]
    public void Resume_CheckHasPassed_RepeatsItBeforeANewAttempt(StepStatus? status, string begun)
    {
        _bench.Stage("check", 1, 1, RunnerBench.Pause).Stage("overwrite", 1, 1, RunnerBench.Pause).WithoutBackground();
        _bench.Seed("check", 1, StepStatus.Succeeded);
        if (status is not null)
        {
            _bench.Seed("overwrite", 1, status.Value);
        }

        _bench.Run();

        Assert.Equal((DeploymentStatus.Succeeded, begun), (_bench.Store.Outcome, Begun));
    }

    [Fact]
    public void Retry_CheckNoLongerPasses_OverwritesNothing()
    {
        _bench.Stage("check", 1, 1, (context, _) => throw context.Failure("Check", "edited")).Stage("overwrite", 1, 1, RunnerBench.Pause);
        _bench.Seed("check", 1, StepStatus.Succeeded);
        _bench.SeedRetried("overwrite", 1);

        _bench.Run();

        Assert.Equal((DeploymentStatus.Failed, "check"), (_bench.Store.Outcome, Begun));
    }

    [Fact]
    public void Retry_WhileAnotherHostWorks_RepeatsTheCheck()
    {
        _bench.Stage("check", 2, 2, RunnerBench.Pause).Stage("overwrite", 2, 2, WorkAsync).Run();

        Assert.Equal("check overwrite check overwrite", Begun);

        async Task WorkAsync(StepContext context, CancellationToken stop)
        {
            if (context.Target.HostName == "h1")
            {
                throw context.Failure("Overwrite", "broken");
            }

            await Task.Delay(TimeSpan.FromSeconds(10), context.Time, stop);
            _bench.Store.Requests.Add(
                DeploymentRequest.Retry(_bench.Store.Attempts.Single(a => a.Status == StepStatus.Failed), "olga", Samples.Now)
            );
            await Task.Delay(TimeSpan.FromSeconds(10), context.Time, stop);
        }
    }
}
