using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Tests.Engine;

/// <summary>Stages that must not last after a failure or stop, as when load balancers skip a master while it is upgraded.</summary>
public sealed class UndoneStageTests
{
    private readonly RunnerBench _bench = new();
    private readonly HashSet<string> _broken = [];
    private string? _stoppedDuring;
    private RequestKind _stop = RequestKind.Cancel;

    public UndoneStageTests() =>
        _bench
            .Stage("unlist1", 50, 1, RunnerBench.Pause)
            .MakeOptional()
            .UndoneBy("list")
            .Stage("master1", 50, 1, WorkAsync)
            .Stage("unlist2", 50, 1, RunnerBench.Pause)
            .MakeOptional()
            .UndoneBy("list")
            .Stage("master2", 50, 1, WorkAsync)
            .Stage("list", 50, 1, RunnerBench.Pause)
            .MakeOptional()
            .Stage("workers", 50, 1, WorkAsync);

    [Fact]
    public void RunAsync_FailsBeforeTheStageThatUndoesAnother_RunsItAtOnceAndAgainInItsTurn()
    {
        _broken.Add("master2");
        Assert.Equal(["unlist1", "master1", "unlist2", "list"], Run());
        Assert.Equal(DeploymentStatus.Failed, _bench.Store.Outcome);

        // Without a retry, it ends in the same state.
        Assert.Equal("list", Run()[^1]);

        _broken.Clear();
        Retry("master2");
        Assert.Equal(["unlist2", "master2", "list", "workers"], Run());
        Assert.Equal(DeploymentStatus.Succeeded, _bench.Store.Outcome);
    }

    [Fact]
    public void RunAsync_FailsAgainAfterARetry_UndoesItAgain()
    {
        _broken.Add("master2");
        Run();

        Retry("master2");

        Assert.Equal(["unlist2", "list"], Run());
    }

    [Fact]
    public void RunAsync_FailsAfterwards_RepeatsNothing()
    {
        _broken.Add("workers");
        Assert.Equal(["unlist1", "master1", "unlist2", "master2", "list"], Run());

        _broken.Clear();
        Retry("workers");

        Assert.Equal(["workers"], Run());
    }

    [Fact]
    public void RunAsync_StoppedBeforeTheStageThatUndoesAnother_RunsItAtOnceAndAgainInItsTurn()
    {
        _stoppedDuring = "master1";
        Assert.Equal(["unlist1", "master1", "list"], Run());
        Assert.Equal(DeploymentStatus.Canceled, _bench.Store.Outcome);

        // Resume removes the request.
        _stoppedDuring = null;
        _bench.Store.Requests.Clear();
        Assert.Equal(["unlist1", "unlist2", "master2", "list", "workers"], Run());
        Assert.Equal(DeploymentStatus.Succeeded, _bench.Store.Outcome);
    }

    [Fact]
    public void RunAsync_CommandsStoppedBeforeTheStageThatUndoesAnother_RunsItAtOnceAndAgainInItsTurn()
    {
        (_stoppedDuring, _stop) = ("master1", RequestKind.Stop);
        Assert.Equal(["unlist1", "list"], Run());
        Assert.Equal(DeploymentStatus.Canceled, _bench.Store.Outcome);

        _stoppedDuring = null;
        _bench.Store.Requests.Clear();
        Assert.Equal(["unlist1", "master1", "unlist2", "master2", "list", "workers"], Run());
        Assert.Equal(DeploymentStatus.Succeeded, _bench.Store.Outcome);
    }

    [Fact]
    public void RunAsync_StoppedAfterwards_RepeatsNothing()
    {
        _stoppedDuring = "workers";

        Assert.Equal(["unlist1", "master1", "unlist2", "master2", "list", "workers"], Run());
    }

    private Task WorkAsync(StepContext context, CancellationToken stop)
    {
        var stage = _bench.Events[^1].Split(' ')[0];
        if (stage == _stoppedDuring)
        {
            // The runner reads requests every second.
            _bench.Store.Ask(_stop);
            return Task.Delay(TimeSpan.FromSeconds(5), context.Time, stop);
        }

        return _broken.Contains(stage)
            ? throw new CommandFailedException("h1", "Work", 1, ["it does not start"])
            : RunnerBench.Pause(context, stop);
    }

    private void Retry(string stage) =>
        _bench.Store.Requests.Add(
            DeploymentRequest.Retry(
                _bench.Store.Attempts.Where(a => a.Stage == stage).MaxBy(a => a.Number)!,
                "olga",
                _bench.Time.GetUtcNow()
            )
        );

    // The stages that have succeeded in this run, in order.
    private List<string> Run()
    {
        _bench.Events.Clear();
        _bench.Run();
        return [.. _bench.Events.Where(e => e.EndsWith(" ends", StringComparison.Ordinal)).Select(e => e.Split(' ')[0])];
    }
}
