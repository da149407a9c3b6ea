using ClusterPanel.Core;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Notifications;

namespace ClusterPanel.Infrastructure.Tests.Persistence;

/// <summary>Requests of operators, and deployments that they start again.</summary>
public abstract class DeploymentRequestTests(IDatabases databases) : DatabaseTests(databases)
{
    [Fact]
    public async Task Requeue_FailedDeployment_IsQueuedWithoutCancelRequestAndReason()
    {
        var (_, deployment) = await Panel.AddClusterAsync();
        await Panel.Deployments.TryRequestAsync(deployment.Id, [Request(deployment, RequestKind.Cancel, "admin")], TestPanel.Seeded, Stop);
        await Panel.FinishAsync(DeploymentStatus.Canceled);

        await Panel.Deployments.RequeueAsync(deployment.Id, [], TestPanel.Seeded, Stop);

        var found = (await Panel.Deployments.FindAsync(deployment.Id, Stop))!;
        Assert.Equal((DeploymentStatus.Queued, null, null), (found.Status, found.Reason?.English, found.EndedAt));
        Assert.NotNull(found.StartedAt);
        Assert.Empty(await Panel.Deployments.ListRequestsAsync(deployment.Id, Stop));
        Assert.Equal(deployment.Id, (await Panel.Leases.ClaimAsync("me", Stop))!.DeploymentId);
    }

    [Theory]
    [InlineData(DeploymentStatus.Queued)]
    [InlineData(DeploymentStatus.Running)]
    [InlineData(DeploymentStatus.Succeeded)]
    public async Task Requeue_DeploymentDidNotStop_IsRefused(DeploymentStatus status)
    {
        var (_, deployment) = await Panel.AddClusterAsync();
        if (status == DeploymentStatus.Running)
        {
            await Panel.Leases.ClaimAsync("me", Stop);
        }
        else if (status == DeploymentStatus.Succeeded)
        {
            await Panel.FinishAsync(status);
        }

        await Assert.ThrowsAsync<ConflictException>(() => Panel.Deployments.RequeueAsync(deployment.Id, [], TestPanel.Seeded, Stop));

        Assert.Equal(status, (await Panel.Deployments.FindAsync(deployment.Id, Stop))!.Status);
    }

    [Fact]
    public async Task Requeue_AnotherDeploymentIsInProgress_IsRefused()
    {
        var (cluster, deployment) = await Panel.AddClusterAsync();
        await Panel.FinishAsync(DeploymentStatus.Failed);
        await Panel.ExecuteAsync(
            $"""
            INSERT INTO "Deployments" ("Id", "ClusterId", "ClusterName", "Kind", "Status", "CreatedBy", "CreatedAt")
            VALUES ({Guid.NewGuid()}, {cluster.Id}, 'x', 'CreateCluster', 'Queued', 'admin', 1)
            """
        );

        var conflict = await Assert.ThrowsAsync<ConflictException>(() =>
            Panel.Deployments.RequeueAsync(deployment.Id, [], TestPanel.Seeded, Stop)
        );

        Assert.Contains("Another deployment", conflict.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Requeue_LaterDeploymentOnlyRead_ResumesWithTheClusterAsItWas()
    {
        var (cluster, _) = await Panel.AddClusterAsync();
        await Panel.FinishAsync(DeploymentStatus.Failed);
        var before = (await Panel.Clusters.FindAsync(cluster.Id, Stop))!;
        // The panel has no such kind yet.
        var reading = Deployment.Queued(cluster, (DeploymentKind)100, "panel", Sample.Noon.AddMinutes(1));
        await Panel.Deployments.ChangeClusterAsync(reading, Sample.Plan(cluster), cluster, TestPanel.Seeded, Stop);
        Assert.Equal(reading.Id, (await Panel.Deployments.FindCurrentAsync(cluster.Id, Stop))!.Id);
        await Panel.FinishAsync(DeploymentStatus.Succeeded);

        var stopped = (await Panel.Deployments.FindCurrentAsync(cluster.Id, Stop))!;
        await Panel.Deployments.RequeueAsync(stopped.Id, [], TestPanel.Seeded, Stop);

        var after = (await Panel.Clusters.FindAsync(cluster.Id, Stop))!;
        Assert.Equal((before.Status, before.Version, before.NeededPackageId), (after.Status, after.Version, after.NeededPackageId));
        Assert.Equal(DeploymentStatus.Queued, (await Panel.Deployments.FindAsync(stopped.Id, Stop))!.Status);
    }

    [Fact]
    public async Task Requeue_LaterDeploymentChangedTheCluster_IsRefused()
    {
        var (cluster, deployment) = await Panel.AddClusterAsync();
        await Panel.FinishAsync(DeploymentStatus.Failed);
        await Panel.Deployments.ChangeClusterAsync(
            Sample.Deployment(cluster, Sample.Noon.AddMinutes(1)),
            Sample.Plan(cluster),
            cluster,
            TestPanel.Seeded,
            Stop
        );
        await Panel.FinishAsync(DeploymentStatus.Canceled);

        var conflict = await Assert.ThrowsAsync<ConflictException>(() =>
            Panel.Deployments.RequeueAsync(deployment.Id, [], TestPanel.Seeded, Stop)
        );

        Assert.Contains("later deployment", conflict.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Requeue_WithRequests_KeepsThemAndEarlierOnes()
    {
        var (_, deployment) = await Panel.AddClusterAsync();
        var host = Guid.NewGuid();
        await Panel.Deployments.TryRequestAsync(
            deployment.Id,
            [
                new DeploymentRequest
                {
                    DeploymentId = deployment.Id,
                    Kind = RequestKind.Skip,
                    HostId = host,
                    By = "admin",
                    At = Sample.Noon,
                },
            ],
            TestPanel.Seeded,
            Stop
        );
        await Panel.FinishAsync(DeploymentStatus.Failed);
        var retry = DeploymentRequest.Retry(Sample.Attempt(deployment.Id, number: 3), "olga", Sample.Noon);

        await Panel.Deployments.RequeueAsync(deployment.Id, [retry], TestPanel.Seeded, Stop);

        var requests = await Panel.Deployments.ListRequestsAsync(deployment.Id, Stop);
        Assert.Equal(
            [(RequestKind.Skip, host, null, null, "admin"), (RequestKind.Retry, retry.HostId, retry.Stage, 3, "olga")],
            requests.Select(r => (r.Kind, r.HostId, r.Stage, r.Attempt, r.By))
        );
        Assert.Equal(Sample.Noon, requests[1].At);
    }

    [Fact]
    public async Task TryRequest_TwoOperators_BothAreStoredInOrder()
    {
        var (_, deployment) = await Panel.AddClusterAsync();

        Assert.True(
            await Panel.Deployments.TryRequestAsync(
                deployment.Id,
                [Request(deployment, RequestKind.Cancel, "first")],
                TestPanel.Seeded,
                Stop
            )
        );
        Assert.True(
            await Panel.Deployments.TryRequestAsync(
                deployment.Id,
                [Request(deployment, RequestKind.Stop, "second")],
                TestPanel.Seeded,
                Stop
            )
        );

        Assert.Equal(["first", "second"], (await Panel.Deployments.ListRequestsAsync(deployment.Id, Stop)).Select(r => r.By));
    }

    [Fact]
    public async Task TryRequest_DeploymentIsFinished_IsNotStored()
    {
        var (_, deployment) = await Panel.AddClusterAsync();
        await Panel.FinishAsync(DeploymentStatus.Failed);

        Assert.False(
            await Panel.Deployments.TryRequestAsync(
                deployment.Id,
                [Request(deployment, RequestKind.Cancel, "late")],
                TestPanel.Seeded,
                Stop
            )
        );

        Assert.Empty(await Panel.Deployments.ListRequestsAsync(deployment.Id, Stop));
    }

    [Fact]
    public async Task EndWait_WaitingDeployment_IsQueuedAsTheNewestAndAcceptsRequestsBefore()
    {
        var (cluster, deployment) = await Panel.AddClusterAsync();
        await Panel.FinishAsync(DeploymentStatus.Waiting);
        Assert.Equal(deployment.Id, Assert.Single(await Panel.Deployments.ListWaitingAsync(Stop)).Id);
        Assert.Null(await Panel.Leases.ClaimAsync("me", Stop));
        Assert.True(
            await Panel.Deployments.TryRequestAsync(
                deployment.Id,
                [Request(deployment, RequestKind.Approve, "olga")],
                TestPanel.Seeded,
                Stop
            )
        );
        await AddRepairAsync(cluster);

        await Panel.Deployments.EndWaitAsync(deployment.Id, null, Stop);

        var found = (await Panel.Deployments.FindAsync(deployment.Id, Stop))!;
        Assert.Equal((DeploymentStatus.Queued, null, null, null), (found.Status, found.Reason?.English, found.StartedAt, found.EndedAt));
        Assert.Equal(deployment.Id, (await Panel.Deployments.ListAsync(cluster.Id, 1, Stop))[0].Id);
        Assert.Empty(await Panel.Deployments.ListWaitingAsync(Stop));
        Assert.Equal(deployment.Id, (await Panel.Leases.ClaimAsync("me", Stop))!.DeploymentId);
    }

    [Fact]
    public async Task EndWait_LaterDeploymentChangedTheCluster_IsStoppedWithTheReason()
    {
        var (cluster, deployment) = await Panel.AddClusterAsync();
        await Panel.FinishAsync(DeploymentStatus.Waiting);
        await AddLaterAsync(cluster, Sample.Deployment(cluster, Sample.Noon.AddMinutes(1)));

        await Panel.Deployments.EndWaitAsync(deployment.Id, null, Stop);

        var found = (await Panel.Deployments.FindAsync(deployment.Id, Stop))!;
        Assert.Equal(DeploymentStatus.Canceled, found.Status);
        Assert.StartsWith("Another deployment has changed cluster", found.Reason?.English, StringComparison.Ordinal);
        Assert.NotNull(found.EndedAt);
    }

    [Theory]
    [InlineData(DeploymentKind.AddNodes, DeploymentStatus.Canceled)]
    [InlineData(DeploymentKind.RepairNodes, DeploymentStatus.Waiting)]
    [InlineData(DeploymentKind.MaintainNodes, DeploymentStatus.Waiting)]
    [InlineData(DeploymentKind.RenewCertificates, DeploymentStatus.Waiting)]
    [InlineData(DeploymentKind.FreeEtcdSpace, DeploymentStatus.Waiting)]
    public async Task StopOutdated_AfterALaterDeployment_DependsOnWhatItChanged(DeploymentKind kind, DeploymentStatus status)
    {
        var (cluster, deployment) = await Panel.AddClusterAsync();
        await Panel.FinishAsync(DeploymentStatus.Waiting);
        await Panel.Deployments.StopOutdatedAsync(Stop);
        Assert.Equal(DeploymentStatus.Waiting, (await Panel.Deployments.FindAsync(deployment.Id, Stop))!.Status);
        await AddLaterAsync(cluster, Later(cluster, kind));

        await Panel.Deployments.StopOutdatedAsync(Stop);

        Assert.Equal(status, (await Panel.Deployments.FindAsync(deployment.Id, Stop))!.Status);
    }

    [Theory]
    [InlineData(false, DeploymentStatus.Waiting)]
    [InlineData(true, DeploymentStatus.Canceled)]
    public async Task StopOutdated_LaterDeploymentWaitsToo_DependsOnWhetherItHasBegun(bool begun, DeploymentStatus status)
    {
        var (cluster, deployment) = await Panel.AddClusterAsync();
        await Panel.FinishAsync(DeploymentStatus.Waiting);
        await AddLaterAsync(cluster, Later(cluster, DeploymentKind.UpgradeCluster), DeploymentStatus.Waiting, begun);

        await Panel.Deployments.StopOutdatedAsync(Stop);

        Assert.Equal(status, (await Panel.Deployments.FindAsync(deployment.Id, Stop))!.Status);
    }

    [Theory]
    [InlineData(null, EventTypes.DeploymentFailed)]
    [InlineData("Stopped by admin.", "")]
    public async Task EndWait_Outdated_IsReportedUnlessAUserStoppedIt(string? stopped, string expected)
    {
        var (cluster, deployment) = await Panel.AddClusterAsync();
        await Panel.FinishAsync(DeploymentStatus.Waiting);
        await AddLaterAsync(cluster, Later(cluster, DeploymentKind.AddNodes));
        var (channels, channel) = (Panel.Get<IChannelStore>(), new NotificationChannel("ops", ChannelKind.Webhook));
        await channels.SaveAsync(channel, new(), TestPanel.Seeded, Stop);

        await Panel.Deployments.EndWaitAsync(deployment.Id, stopped, Stop);
        await Panel.Deployments.StopOutdatedAsync(Stop);

        Assert.Equal(expected, string.Concat((await channels.ListDeliveriesAsync(channel.Id, 9, Stop)).Select(d => d.Notification.Type)));
    }

    [Fact]
    public async Task EndWait_AnotherDeploymentIsInProgress_WaitsForIt()
    {
        var (cluster, deployment) = await Panel.AddClusterAsync();
        await Panel.FinishAsync(DeploymentStatus.Waiting);
        await Panel.Deployments.ChangeClusterAsync(Repair(cluster), Sample.Plan(cluster), await SeenAsync(cluster), TestPanel.Seeded, Stop);

        await Panel.Deployments.EndWaitAsync(deployment.Id, null, Stop);

        Assert.Equal(DeploymentStatus.Waiting, (await Panel.Deployments.FindAsync(deployment.Id, Stop))!.Status);
    }

    [Fact]
    public async Task ExplainWait_OnlyAWaitingDeployment_GetsTheReason()
    {
        var (_, deployment) = await Panel.AddClusterAsync();

        await Panel.Deployments.ExplainWaitAsync(deployment.Id, "too early", Stop);
        Assert.Null((await Panel.Deployments.FindAsync(deployment.Id, Stop))!.Reason);
        await Panel.FinishAsync(DeploymentStatus.Waiting);
        await Panel.Deployments.ExplainWaitAsync(deployment.Id, "for its window", Stop);

        Assert.Equal("for its window", (await Panel.Deployments.FindAsync(deployment.Id, Stop))!.Reason);
    }

    private Task AddRepairAsync(Cluster cluster) => AddLaterAsync(cluster, Repair(cluster));

    private async Task AddLaterAsync(
        Cluster cluster,
        Deployment later,
        DeploymentStatus status = DeploymentStatus.Succeeded,
        bool begun = true
    )
    {
        await Panel.Deployments.ChangeClusterAsync(later, Sample.Plan(cluster), await SeenAsync(cluster), TestPanel.Seeded, Stop);
        if (begun)
        {
            var lease = (await Panel.Leases.ClaimAsync("me", Stop))!;
            await Panel.Leases.AddAttemptAsync(lease, Sample.Attempt(later.Id), Stop);
            await Panel.Leases.ReleaseAsync(lease, Stop);
        }

        await Panel.FinishAsync(status);
    }

    private async Task<Cluster> SeenAsync(Cluster cluster) => (await Panel.Clusters.FindAsync(cluster.Id, Stop))!;

    // The panel starts such a deployment by itself.
    private static Deployment Repair(Cluster cluster) => Later(cluster, DeploymentKind.RepairNodes);

    private static Deployment Later(Cluster cluster, DeploymentKind kind) =>
        new()
        {
            ClusterId = cluster.Id,
            ClusterName = cluster.Name,
            Kind = kind,
            CreatedBy = "panel",
            CreatedAt = Sample.Noon.AddMinutes(1),
        };

    private static DeploymentRequest Request(Deployment deployment, RequestKind kind, string by) =>
        new()
        {
            DeploymentId = deployment.Id,
            Kind = kind,
            By = by,
            At = Sample.Noon,
        };
}
