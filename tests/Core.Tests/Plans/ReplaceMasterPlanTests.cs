using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Plans;
using ClusterPanel.Core.Steps;
using ClusterPanel.Core.Tests.Engine;

namespace ClusterPanel.Core.Tests.Plans;

/// <summary>Host h5 replaces master h2. The runner goes through the plan's stages, and is interrupted.</summary>
public sealed class ReplaceMasterPlanTests
{
    private readonly RunnerBench _bench = new();

    [Fact]
    public void Run_JoinFails_OldMasterStaysUntilARetryHasAddedTheNewOne()
    {
        var isBroken = true;
        _bench.StagesOf(Replacement(isHealthy: true), (context, stop) =>
            isBroken && _bench.Events[^1].StartsWith("join-control-plane ", StringComparison.Ordinal)
                ? throw new CommandFailedException("h5", "Work", 1, ["it does not work"])
                : RunnerBench.Pause(context, stop)
        );

        _bench.Run();

        Assert.Equal(DeploymentStatus.Failed, _bench.Store.Outcome);
        Assert.All(_bench.Events, e => Assert.Matches(" h5 |^firewall-members ", e));

        isBroken = false;
        _bench.Events.Clear();
        _bench.Store.Requests.Add(
            DeploymentRequest.Retry(_bench.Store.AttemptOf("join-control-plane", 5), "olga", _bench.Time.GetUtcNow())
        );
        _bench.Run();

        Assert.Equal(DeploymentStatus.Succeeded, _bench.Store.Outcome);
        Assert.Equal("join-control-plane h5 begins", _bench.Events[0]);
        HappenedInOrder(
            "verify-masters h5 ends",
            "enter-load-balancer-lists h4 ends",
            "snapshot-etcd h2 begins",
            "leave-load-balancer-lists h4 ends",
            "remove-etcd-member h2 begins",
            "clean-host h2 ends"
        );
    }

    [Fact]
    public void Run_PanelStopsWhileALostMasterLeaves_ContinuesWithBothHostsBeforeTheJoin()
    {
        using var shutdown = new CancellationTokenSource();
        _bench.StagesOf(Replacement(isHealthy: false), async (context, stop) =>
        {
            if (_bench.Events[^1] == "delete-node h2 begins")
            {
                await shutdown.CancelAsync();
            }

            await RunnerBench.Pause(context, stop);
        });

        _bench.RunUntil(shutdown.Token);

        Assert.True(_bench.Store.Released);
        Assert.Contains("claim-host h5 begins", _bench.Events);
        Assert.DoesNotContain("delete-node h2 ends", _bench.Events);

        _bench.Run();

        Assert.Equal(DeploymentStatus.Succeeded, _bench.Store.Outcome);
        HappenedInOrder(
            "leave-load-balancer-lists h4 ends",
            "remove-etcd-member h2 begins",
            "delete-node h2 ends",
            "join-control-plane h5 begins"
        );
        HappenedInOrder("claim-host h5 ends", "import-images h5 ends", "join-control-plane h5 begins");
        Assert.All(_bench.Store.Attempts, a => Assert.Equal((StepStatus.Succeeded, 1), (a.Status, a.Number)));
    }

    [Fact]
    public void Run_QuorumForbidsTheRemovalOfALostMaster_NeitherRemovesNorJoins()
    {
        _bench.StagesOf(Replacement(isHealthy: false), (context, stop) =>
            _bench.Events[^1] == "snapshot-etcd h2 begins"
                ? throw new CommandFailedException("h2", "Work", 1, ["no quorum"])
                : RunnerBench.Pause(context, stop)
        );

        _bench.Run();

        Assert.Equal(DeploymentStatus.Failed, _bench.Store.Outcome);
        Assert.Equal(["snapshot-etcd h2 begins"], _bench.Events.Where(e => e.EndsWith(" h2 begins", StringComparison.Ordinal)));
        Assert.DoesNotContain("join-control-plane h5 begins", _bench.Events);
    }

    private void HappenedInOrder(params string[] events) => Assert.Equal(events, _bench.Events.Intersect(events));

    private static Plan Replacement(bool isHealthy)
    {
        var spec = Samples.Spec(workers: 1);
        var old = spec.Members[1];
        var remaining = spec with { Members = [.. spec.Members.Except([old])], NotCleaned = isHealthy ? [] : [old] };
        var extended = remaining with { Members = [.. remaining.Members, Samples.Member(5, NodeRole.ControlPlane)] };
        return ReplaceMasterPlan.Build(
            new PlanInput(Samples.ClusterId, remaining, null),
            new PlanInput(Samples.ClusterId, extended, Samples.Package()),
            old,
            new DrainOptions(),
            isHealthy ? ReplacedMaster.LeavesAfterJoin : ReplacedMaster.LeavesAtOnce
        );
    }
}
