using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Plans;

namespace ClusterPanel.Core.Tests.Engine;

/// <summary>Runs the stages of a creation, in which hosts wait for the first master.</summary>
public sealed class WaitingHostsTests
{
    private readonly RunnerBench _bench = new();
    private string? _failing;

    public static TheoryData<int> Seeds => [.. Enumerable.Range(1, 10)];

    [Theory]
    [MemberData(nameof(Seeds))]
    public void RunAsync_StepsOfAnyDuration_NoHostOvertakesWhatItNeeds(int seed)
    {
        var random = new Random(seed);

        Create((context, stop) => Task.Delay(TimeSpan.FromSeconds(random.Next(3) * random.Next(20)), context.Time, stop)).Run();

        Assert.Equal(DeploymentStatus.Succeeded, _bench.Store.Outcome);
        IsBefore("join-control-plane h2 ends", "join-control-plane h3 begins");
        foreach (var host in (string[])["h2", "h3", "h4", "h5"])
        {
            IsBefore("check-settings h1 ends", $"send-package {host} begins");
            IsBefore("pod-network h1 ends", $"{(host is "h2" or "h3" ? "join-control-plane" : "load-balancer")} {host} begins");
            IsBefore($"import-images {host} ends", "verify-node h1 begins");
            IsBefore($"verify-node {host} ends", "verify-cluster h1 begins");
        }
    }

    [Fact]
    public void RunAsync_SlowWorker_DoesNotDelayTheMasters()
    {
        Create((context, stop) => Task.Delay(TimeSpan.FromSeconds(context.Target.HostName == "h5" ? 60 : 1), context.Time, stop)).Run();

        IsBefore("join-control-plane h3 ends", "import-images h5 ends");
    }

    [Fact]
    public void RunAsync_SlowSecondMaster_StillJoinsBeforeTheThird()
    {
        Create((context, stop) => Task.Delay(TimeSpan.FromSeconds(context.Target.HostName == "h2" ? 60 : 1), context.Time, stop)).Run();

        IsBefore("join-control-plane h2 ends", "join-control-plane h3 begins");
        IsBefore("join-control-plane h3 ends", "own-api-server h2 ends");
    }

    [Fact]
    public void RunAsync_InitFails_NobodyJoinsUntilItsRetryHasSucceeded()
    {
        _failing = "kubeadm-init h1 begins";
        Create(
                (context, stop) =>
                    _bench.Events[^1] == _failing
                        ? throw new CommandFailedException("h1", "Work", 1, ["no"])
                        : RunnerBench.Pause(context, stop)
            )
            .Run();
        Assert.Equal(DeploymentStatus.Failed, _bench.Store.Outcome);
        Assert.Contains("import-images h5 ends", _bench.Events);
        Assert.DoesNotContain(_bench.Events, e => e.StartsWith("join-", StringComparison.Ordinal));

        _failing = null;
        var failed = _bench.Store.Attempts.Single(a => a.Status == StepStatus.Failed);
        _bench.Store.Requests.Add(DeploymentRequest.Retry(failed, "olga", _bench.Time.GetUtcNow()));
        _bench.Run();

        Assert.Equal(DeploymentStatus.Succeeded, _bench.Store.Outcome);
        Assert.Contains("join-worker h5 ends", _bench.Events);
    }

    private RunnerBench Create(Func<StepContext, CancellationToken, Task> work) =>
        _bench.StagesOf(CreateClusterPlan.Build(Samples.Input()), work);

    private void IsBefore(string first, string second) => Assert.InRange(_bench.Events.IndexOf(first), 0, _bench.Events.IndexOf(second));
}
