using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Plans;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Tests.Engine;

/// <summary>The cluster after a deployment that skipped hosts which were to leave it.</summary>
public sealed class SkippedHostsTests
{
    private readonly RunnerBench _bench = new();

    [Fact]
    public void RunAsync_LeavingHostIsSkipped_IsListedAsNotCleaned()
    {
        var leaving = Samples.Member(9, NodeRole.ControlPlane);
        _bench.Store.Ask(RequestKind.Skip, leaving.HostId);

        _bench.Stage("first", 50, 1, RunnerBench.Pause).With(leaving).Run();

        Assert.Equal("Skipped: h9.", _bench.Store.Reason);
        Assert.Equal([leaving], _bench.Store.Spec!.NotCleaned);
        Assert.Equal(Samples.Spec().Members, _bench.Store.Spec.Members);
    }

    [Fact]
    public void RunAsync_LeavingWorkerIsSkippedBeforeItsNodeIsDeleted_StaysAMember()
    {
        var leaving = Samples.Member(9, NodeRole.Worker);
        _bench.Store.Ask(RequestKind.Skip, leaving.HostId);

        _bench.Stage("delete-node", 50, 1, RunnerBench.Pause).With(leaving).Run();

        Assert.Equal("Skipped: h9. h9 is still a node. If its drain had started, it is cordoned.", _bench.Store.Reason);
        Assert.Empty(_bench.Store.Spec!.NotCleaned);
        Assert.Equal([.. Samples.Spec().Members, leaving], _bench.Store.Spec.Members);
    }

    [Theory]
    [InlineData(
        StepStatus.Succeeded,
        "Skipped: h4. h4 can still be cordoned: uncordon it on the cluster's page when it can run pods again."
    )]
    [InlineData(StepStatus.Failed, "Skipped: h4.")]
    public void RunAsync_WorkerIsSkippedDuringItsMaintenance_SaysThatItCanBeCordoned(StepStatus cordon, string reason)
    {
        _bench.Seed("enter-maintenance", 4, cordon);
        _bench.Store.Ask(RequestKind.Skip, Samples.HostId(4));

        _bench
            .Stage("enter-maintenance", 50, 5, RunnerBench.Pause)
            .Cordoning()
            .Stage("restart-host", 50, 5, RunnerBench.Pause)
            .Stage("uncordon-node", 50, 5, RunnerBench.Pause)
            .Run();

        Assert.Equal(reason, _bench.Store.Reason);
    }

    [Theory]
    [InlineData("", true)]
    [InlineData("drain-node", true)]
    [InlineData("delete-node", false)]
    public void RemainsWhenSkipped_LeavingWorker_UntilItsNodeIsDeleted(string succeeded, bool expected)
    {
        var spec = Samples.Spec();
        var leaving = spec.Members[4];
        var plan = RemoveNodesPlan.Build(
            new PlanInput(Samples.ClusterId, spec with { Members = [.. spec.Members.Except([leaving])] }, null),
            [leaving],
            new DrainOptions()
        );

        Assert.Equal(expected, plan.RemainsWhenSkipped(leaving, s => s.Key == succeeded));
        Assert.False(plan.RemainsWhenSkipped(spec.Members[3], _ => false));
    }

    [Fact]
    public void RemainsWhenSkipped_HostThatIsOnlyCleaned_IsFalse()
    {
        var cluster = Samples.Cluster();
        var left = cluster.Spec.Members[4];
        cluster.Spec = cluster.Spec with { Members = [.. cluster.Spec.Members.Except([left])], NotCleaned = [left] };

        var plan = ResetClusterPlan.BuildForLeft(cluster, [left.HostId]);

        Assert.Equal(["clean-host", "delete-node"], plan.Stages.Select(s => s.Step));
        Assert.False(plan.RemainsWhenSkipped(left, _ => false));
    }

    [Theory]
    [InlineData(false, false)]
    [InlineData(true, true)]
    public void MayBeSkipped_LeavingMaster_OnlyWithoutAnEtcdMember(bool succeeded, bool expected)
    {
        var spec = Samples.Spec();
        var leaving = spec.Members[2];
        var plan = RemoveNodesPlan.Build(
            new PlanInput(Samples.ClusterId, spec with { Members = [.. spec.Members.Except([leaving])] }, null),
            [leaving],
            new DrainOptions()
        );

        Assert.Equal(expected, plan.MayBeSkipped(leaving, s => succeeded && s.Step == "remove-etcd-member"));
    }
}
