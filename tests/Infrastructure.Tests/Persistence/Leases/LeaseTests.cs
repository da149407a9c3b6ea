using ClusterPanel.Core.Engine;

namespace ClusterPanel.Infrastructure.Tests.Persistence;

public abstract class LeaseTests(IDatabases databases) : DatabaseTests(databases)
{
    [Fact]
    public async Task Claim_NothingQueued_IsNull() => Assert.Null(await Panel.Leases.ClaimAsync("me", Stop));

    [Fact]
    public async Task Claim_QueuedDeployment_RunsAndIsNotClaimedAgain()
    {
        var (cluster, deployment) = await Panel.AddClusterAsync();

        var lease = await Panel.Leases.ClaimAsync("me", Stop);

        Assert.Equal(new Lease(cluster.Id, deployment.Id, "me", 1), lease);
        var found = (await Panel.Deployments.FindAsync(deployment.Id, Stop))!;
        Assert.Equal(DeploymentStatus.Running, found.Status);
        Assert.NotNull(found.StartedAt);
        Assert.Null(await Panel.Leases.ClaimAsync("other", Stop));
    }

    [Fact]
    public async Task ClaimOfCluster_AnotherHasAnOlderDeployment_LeavesThatOne()
    {
        var (_, older) = await Panel.AddClusterAsync();
        var (cluster, deployment) = await Panel.AddClusterAsync();

        Assert.Equal(deployment.Id, (await Panel.Leases.ClaimOfClusterAsync("me", cluster.Id, Stop))?.DeploymentId);
        Assert.Null(await Panel.Leases.ClaimOfClusterAsync("me", cluster.Id, Stop));
        Assert.Equal(DeploymentStatus.Queued, (await Panel.Deployments.FindAsync(older.Id, Stop))!.Status);
    }

    [Fact]
    public async Task Claim_EightAtOnce_ExactlyOneSucceeds()
    {
        await Panel.AddClusterAsync();
        await using var other = await TestPanel.StartAsync(Settings);

        var leases = await Task.WhenAll(
            Enumerable.Range(0, 8).Select(i => Task.Run(() => (i % 2 == 0 ? Panel : other).Leases.ClaimAsync($"process-{i}", Stop)))
        );

        Assert.Single(leases.OfType<Lease>());
    }

    [Fact]
    public async Task Claim_SeveralClustersAndProcesses_EachDeploymentIsClaimedOnce()
    {
        var wanted = new List<Guid>();
        for (var i = 0; i < 4; i++)
        {
            wanted.Add((await Panel.AddClusterAsync()).Deployment.Id);
        }

        var claimed = (await Task.WhenAll(Enumerable.Range(0, 4).Select(i => Task.Run(() => ClaimAllAsync($"process-{i}")))))
            .SelectMany(c => c)
            .ToList();

        // A process may return because another one took its only candidate, but none may be claimed twice.
        claimed.AddRange(await ClaimAllAsync("last"));
        Assert.Equal(wanted.Order(), claimed.Order());
    }

    [Fact]
    public async Task Claim_ExpiredLease_IsTakenOverWithAHigherToken()
    {
        await Panel.AddClusterAsync();
        var first = (await Panel.Leases.ClaimAsync("first", Stop))!;
        var started = (await Panel.Deployments.FindAsync(first.DeploymentId, Stop))!.StartedAt;
        await Panel.ExpireLeasesAsync();

        var second = (await Panel.Leases.ClaimAsync("second", Stop))!;

        Assert.Equal(first.DeploymentId, second.DeploymentId);
        Assert.True(second.Token > first.Token);
        Assert.Equal(started, (await Panel.Deployments.FindAsync(first.DeploymentId, Stop))!.StartedAt);
    }

    [Fact]
    public async Task Writes_AfterTakeOver_AreRefusedAndWriteNothing()
    {
        var (_, deployment) = await Panel.AddClusterAsync();
        var old = (await Panel.Leases.ClaimAsync("first", Stop))!;
        var attempt = Sample.Attempt(deployment.Id);
        await Panel.Leases.AddAttemptAsync(old, attempt, Stop);
        await Panel.ExpireLeasesAsync();
        var current = (await Panel.Leases.ClaimAsync("first", Stop))!;

        attempt.Status = StepStatus.Succeeded;
        await Assert.ThrowsAsync<LeaseLostException>(() => Panel.Leases.UpdateAttemptAsync(old, attempt, Stop));
        await Assert.ThrowsAsync<LeaseLostException>(() => Panel.Leases.AddAttemptAsync(old, Sample.Attempt(deployment.Id), Stop));
        await Assert.ThrowsAsync<LeaseLostException>(() =>
            Panel.Log.AppendAsync(old, 1, [Sample.Line("late")], [new StreamOffsets("unit", 1, 1)], Stop)
        );
        await Assert.ThrowsAsync<LeaseLostException>(() => Panel.Leases.FinishAsync(old, DeploymentStatus.Failed, "late", Stop));
        Assert.False(await Panel.Leases.RenewAsync(old, Stop));
        await Panel.Leases.ReleaseAsync(old, Stop);

        Assert.Equal(StepStatus.Running, Assert.Single(await Panel.Deployments.ListAttemptsAsync(deployment.Id, Stop)).Status);
        Assert.Empty(await Panel.Log.ReadAsync(deployment.Id, new LogQuery(0, 10), Stop));
        Assert.Equal(new StreamOffsets("unit", 0, 0), await Panel.Log.ReadOffsetsAsync(deployment.Id, "unit", Stop));
        Assert.Equal(DeploymentStatus.Running, (await Panel.Deployments.FindAsync(deployment.Id, Stop))!.Status);
        Assert.True(await Panel.Leases.RenewAsync(current, Stop));
    }

    [Fact]
    public async Task Renew_ExpiredButNotTakenOver_IsValidAgain()
    {
        await Panel.AddClusterAsync();
        var lease = (await Panel.Leases.ClaimAsync("me", Stop))!;
        await Panel.ExpireLeasesAsync();

        Assert.True(await Panel.Leases.RenewAsync(lease, Stop));

        Assert.Null(await Panel.Leases.ClaimAsync("other", Stop));
    }

    [Fact]
    public async Task Release_HeldLease_CanBeClaimedAtOnce()
    {
        await Panel.AddClusterAsync();
        var lease = (await Panel.Leases.ClaimAsync("me", Stop))!;

        await Panel.Leases.ReleaseAsync(lease, Stop);

        var next = (await Panel.Leases.ClaimAsync("other", Stop))!;
        Assert.Equal(lease.Token + 1, next.Token);
        Assert.False(await Panel.Leases.RenewAsync(lease, Stop));
    }

    [Fact]
    public async Task Finish_HeldLease_EndsDeploymentAndLease()
    {
        var (_, deployment) = await Panel.AddClusterAsync();
        var lease = (await Panel.Leases.ClaimAsync("me", Stop))!;

        await Panel.Leases.FinishAsync(lease, DeploymentStatus.Failed, "kubeadm init failed", Stop);

        var found = (await Panel.Deployments.FindAsync(deployment.Id, Stop))!;
        Assert.Equal((DeploymentStatus.Failed, "kubeadm init failed"), (found.Status, found.Reason?.English));
        Assert.NotNull(found.EndedAt);
        Assert.False(await Panel.Leases.RenewAsync(lease, Stop));
        await Assert.ThrowsAsync<LeaseLostException>(() => Panel.Log.AppendAsync(lease, 1, [Sample.Line("late")], [], Stop));
        Assert.Null(await Panel.Leases.ClaimAsync("other", Stop));
    }

    [Fact]
    public async Task Claim_AfterRequeue_HasAHigherTokenThanBefore()
    {
        var (_, deployment) = await Panel.AddClusterAsync();
        var lease = (await Panel.Leases.ClaimAsync("me", Stop))!;
        await Panel.Leases.FinishAsync(lease, DeploymentStatus.Failed, "reason", Stop);
        await Panel.Deployments.RequeueAsync(deployment.Id, [], TestPanel.Seeded, Stop);

        Assert.Equal(lease.Token + 1, (await Panel.Leases.ClaimAsync("me", Stop))!.Token);
    }

    [Fact]
    public async Task Finish_WhileOthersClaim_IsNeverClaimedAfterwards()
    {
        for (var i = 0; i < 10; i++)
        {
            var (cluster, deployment) = await Panel.AddClusterAsync();
            var lease = (await Panel.Leases.ClaimAsync("me", Stop))!;
            await Panel.ExpireLeasesAsync();

            var claim = Task.Run(() => Panel.Leases.ClaimAsync("other", Stop), Stop);
            var finish = Task.Run(() => Panel.Leases.FinishAsync(lease, DeploymentStatus.Failed, "x", Stop), Stop);
            var lost = await Record.ExceptionAsync(() => finish);

            // Either the outcome was stored and nobody claimed the deployment, or somebody claimed it and the outcome was refused.
            Assert.Equal(lost is LeaseLostException, await claim is not null);
            Assert.Equal(
                lost is null ? DeploymentStatus.Failed : DeploymentStatus.Running,
                (await Panel.Deployments.FindAsync(deployment.Id, Stop))!.Status
            );
            await Panel.ExecuteAsync($"""DELETE FROM "Clusters" WHERE "Id" = {cluster.Id}""");
        }
    }

    private async Task<List<Guid>> ClaimAllAsync(string owner)
    {
        var claimed = new List<Guid>();
        while (await Panel.Leases.ClaimAsync(owner, Stop) is { } lease)
        {
            claimed.Add(lease.DeploymentId);
        }

        return claimed;
    }
}
