using ClusterPanel.Core.Access;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;

namespace ClusterPanel.Infrastructure.Tests.Persistence;

public abstract class DailyTestTests(IDatabases databases) : DatabaseTests(databases)
{
    [Fact]
    public async Task History_DailyTestsPassAndFail_ListsOnlyTheFailureAndKeepsTheLastPass()
    {
        var cluster = await RunningClusterAsync();

        var first = await TestAsync(cluster, DeploymentStatus.Succeeded);
        var failed = await TestAsync(cluster, DeploymentStatus.Failed);
        var last = await TestAsync(cluster, DeploymentStatus.Succeeded);

        var listed = await Panel.Deployments.ListAsync(cluster.Id, 10, Stop);
        Assert.Equal(failed.Id, Assert.Single(listed, d => d.Kind == DeploymentKind.TestCluster).Id);
        Assert.Equal(last.Id, (await Panel.Deployments.FindLastTestAsync(cluster.Id, Stop))!.Id);
        Assert.Null(await Panel.Deployments.FindAsync(first.Id, Stop));
    }

    [Fact]
    public async Task Change_WhileTheDailyTestRuns_IsQueuedWhenThatHasEnded()
    {
        var cluster = await RunningClusterAsync();
        await QueueAsync(cluster, DeploymentKind.TestCluster, Actor.Panel.Name);

        var joining = QueueAsync(cluster, DeploymentKind.AddNodes, "olga");
        await Panel.FinishAsync(DeploymentStatus.Succeeded);

        Assert.Equal((await joining).Id, (await Panel.Deployments.FindCurrentAsync(cluster.Id, Stop))!.Id);
        await Panel.FinishAsync(DeploymentStatus.Succeeded);
    }

    [Fact]
    public async Task Retry_AfterADailyTest_StillContinuesTheFailedChange()
    {
        var cluster = await RunningClusterAsync();
        var change = await QueueAsync(cluster, DeploymentKind.RepairNodes, "olga");
        await Panel.FinishAsync(DeploymentStatus.Failed);
        await TestAsync(cluster, DeploymentStatus.Succeeded);

        await Panel.Deployments.RequeueAsync(change.Id, [], TestPanel.Seeded, Stop);

        Assert.Equal(DeploymentStatus.Queued, (await Panel.Deployments.FindAsync(change.Id, Stop))!.Status);
        await Panel.FinishAsync(DeploymentStatus.Succeeded);
    }

    [Fact]
    public async Task Switch_TurnedOff_IsStoredAndOutdatesNoPlan()
    {
        var cluster = (await Panel.Clusters.FindAsync((await RunningClusterAsync()).Id, Stop))!;

        await Panel.Clusters.SetDailyTestAsync(cluster.Id, enabled: false, TestPanel.Seeded, Stop);

        var stored = (await Panel.Clusters.FindAsync(cluster.Id, Stop))!;
        Assert.False(cluster.SkipsDailyTest);
        Assert.True(stored.SkipsDailyTest);
        Assert.Equal(cluster.Version, stored.Version);
    }

    private async Task<Cluster> RunningClusterAsync()
    {
        var (cluster, _) = await Panel.AddClusterAsync();
        await Panel.FinishAsync(DeploymentStatus.Succeeded);
        return cluster;
    }

    private async Task<Deployment> TestAsync(Cluster cluster, DeploymentStatus result)
    {
        var test = await QueueAsync(cluster, DeploymentKind.TestCluster, Actor.Panel.Name);
        await Panel.FinishAsync(result);
        return test;
    }

    private async Task<Deployment> QueueAsync(Cluster cluster, DeploymentKind kind, string by)
    {
        var deployment = Deployment.Queued(cluster, kind, by, DateTimeOffset.UtcNow, null);
        var seen = await Panel.Clusters.FindAsync(cluster.Id, Stop);
        await Panel.Deployments.ChangeClusterAsync(deployment, Sample.Plan(cluster), seen!, TestPanel.Seeded, Stop);
        return deployment;
    }
}
