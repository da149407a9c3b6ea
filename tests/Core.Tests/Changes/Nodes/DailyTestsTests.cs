using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Steps;
using ClusterPanel.Core.Tests.Monitoring;

namespace ClusterPanel.Core.Tests.Changes;

public sealed class DailyTestsTests
{
    private readonly JudgedCluster _cluster = new();

    [Theory]
    [InlineData(DeploymentKind.CreateCluster, DeploymentStatus.Succeeded, true)]
    [InlineData(DeploymentKind.MaintainNodes, DeploymentStatus.Succeeded, false)]
    [InlineData(DeploymentKind.UpgradeCluster, DeploymentStatus.Waiting, false)]
    [InlineData(DeploymentKind.UpgradeCluster, DeploymentStatus.Failed, false)]
    [InlineData(DeploymentKind.AddNodes, DeploymentStatus.Running, false)]
    public void IsSettled_NodeIsCordoned_DependsOnTheWorkThatHasDoneIt(DeploymentKind kind, DeploymentStatus status, bool expected)
    {
        _cluster.Run(kind, new ClaimHost(), 4);
        _cluster.End(status);
        _cluster.Nodes(_cluster.View.State!.Nodes.Select(n => n with { Schedulable = n.Name != "h4" }));

        Assert.Equal(expected, IsSettled(days: 1));
    }

    [Fact]
    public void IsSettled_ImportedNewOrSwitchedOff_IsFalse()
    {
        Assert.False(IsSettled(days: 1));

        _cluster.Run(DeploymentKind.CreateCluster, new ClaimHost(), 4);
        _cluster.End();
        Assert.False(IsSettled(days: 0));
        Assert.True(IsSettled(days: 1));

        _cluster.Cluster.SkipsDailyTest = true;
        Assert.False(IsSettled(days: 1));
    }

    private bool IsSettled(int days) => DailyTests.IsSettled(_cluster.Cluster, _cluster.View, _cluster.Now.AddDays(days));
}
