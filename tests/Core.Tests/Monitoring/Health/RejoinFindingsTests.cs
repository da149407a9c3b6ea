using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Tests.Monitoring;

public sealed class RejoinFindingsTests
{
    private readonly JudgedCluster _cluster = new();

    [Theory]
    [InlineData(DeploymentKind.RebuildNode, HealthLevel.Degraded, Remedy.OpenDeployment)]
    [InlineData(DeploymentKind.AddNodes, HealthLevel.Healthy, Remedy.Remove)]
    public void Judge_DeploymentStopsBeforeTheJoin_AlarmsOnlyIfTheNodeWasAMember(DeploymentKind kind, HealthLevel level, Remedy remedy)
    {
        _cluster.Run(kind, new JoinWorker(), 5);
        _cluster.Nodes(_cluster.View.State!.Nodes.Where(n => n.Name != "h5"));
        _cluster.Hosts(h => h with { Drift = [new(_cluster[5], ["It has not joined."]) { CanBeRepaired = false }] });
        _cluster.End(DeploymentStatus.Failed);
        _cluster.Pass(60);

        var report = _cluster.Judge();

        Assert.Equal((level, remedy), (report.Level, report.Findings[0].Remedy));
    }

    [Fact]
    public void Judge_DeadMasterHasLeftAndItsSuccessorJoins_StaysDegradedUntilTheEnd()
    {
        var before = _cluster.Cluster.Spec;
        var dead = _cluster[2];
        var after = before with
        {
            Members = [.. before.Members.Except([dead]), Samples.Member(6, NodeRole.ControlPlane)],
            NotCleaned = [dead],
        };
        _cluster.Kill(2);
        _cluster.View = _cluster.View with { Report = _cluster.Judge() };

        _cluster.Cluster.Spec = before with { Members = [.. before.Members, after.Members[^1]] };
        _cluster.Run(DeploymentKind.ReplaceMaster, new JoinControlPlane(), 6, after);
        _cluster.Nodes(_cluster.View.State!.Nodes.Where(n => n.Name != "h2"));
        _cluster.Hosts(h => h with { Etcd = [h.Etcd[0], h.Etcd[2]], Unreachable = [(dead, "No route.")] });
        _cluster.Pods(SystemWorkloadKind.Dns, 2, 0);

        var finding = _cluster.Judge().Findings[0];

        Assert.Equal(HealthLevel.Degraded, finding.Level);
        Assert.Matches("^Master h2 has failed, and h6 is replacing it.* No pod of the cluster's DNS", finding.Text.English);
        Assert.True(_cluster.View.MovingAt(_cluster.Now)[Samples.HostId(6)]);
    }
}
