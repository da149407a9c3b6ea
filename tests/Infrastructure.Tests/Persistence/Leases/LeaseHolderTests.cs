using ClusterPanel.Core;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Infrastructure.Persistence;

namespace ClusterPanel.Infrastructure.Tests.Persistence;

/// <summary>What the holder of a lease stores: attempts, and the cluster after a success.</summary>
public abstract class LeaseHolderTests(IDatabases databases) : DatabaseTests(databases)
{
    [Fact]
    public async Task Attempts_AddedAndUpdated_AreListedOldestFirst()
    {
        var (_, deployment) = await Panel.AddClusterAsync();
        var lease = (await Panel.Leases.ClaimAsync("me", Stop))!;
        var second = Sample.Attempt(deployment.Id, number: 2);
        var first = Sample.Attempt(deployment.Id, number: 1);
        await Panel.Leases.AddAttemptAsync(lease, second, Stop);
        await Panel.Leases.AddAttemptAsync(lease, first, Stop);
        first.Status = StepStatus.Failed;
        first.EndedAt = Sample.Noon.AddMinutes(1);
        first.Activity = "waited\0";
        first.Failure = new StepFailure(FailureKind.Network, "no route")
        {
            Command = "kubeadm init",
            ExitCode = 1,
            LastLines = ["a", "b\0\ud83d"],
            Evidence = [new Evidence("journal of kubelet", "x")],
        };

        await Panel.Leases.UpdateAttemptAsync(lease, first, Stop);

        var attempts = await Panel.Deployments.ListAttemptsAsync(deployment.Id, Stop);
        Assert.Equal([first.Id, second.Id], attempts.Select(a => a.Id));
        Assert.Equal(StepStatus.Failed, attempts[0].Status);
        Assert.Equal(first.EndedAt, attempts[0].EndedAt);
        Assert.Equal("waited\ufffd", attempts[0].Activity);
        Assert.Equal(1, attempts[0].Failure!.ExitCode);
        Assert.Equal(["a", "b\0\ufffd"], attempts[0].Failure!.LastLines);
        Assert.Equal(first.Failure.Evidence, attempts[0].Failure!.Evidence);
    }

    [Fact]
    public async Task Writes_WhileAnotherIsStored_ShareTheNextTransaction()
    {
        await Panel.AddClusterAsync();
        var lease = (await Panel.Leases.ClaimAsync("me", Stop))!;
        var transactions = new List<Guid>();
        var gate = new TaskCompletionSource();
        var first = await HoldAsync(lease, gate.Task);

        var others = Enumerable
            .Range(0, 3)
            .Select(_ =>
                Panel
                    .Get<SharedWrites>()
                    .WriteAsync(
                        lease,
                        db =>
                        {
                            transactions.Add(db.Database.CurrentTransaction!.TransactionId);
                            return Task.CompletedTask;
                        },
                        Stop
                    )
            )
            .ToList();
        gate.SetResult();
        await Task.WhenAll([first, .. others]);

        Assert.Equal(3, transactions.Count);
        Assert.Single(transactions.Distinct());
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Writes_OneOfSeveralFails_TheOthersAreStored(bool isCanceled)
    {
        var (_, deployment) = await Panel.AddClusterAsync();
        var lease = (await Panel.Leases.ClaimAsync("me", Stop))!;
        var attempt = Sample.Attempt(deployment.Id);
        using var canceled = new CancellationTokenSource();
        var gate = new TaskCompletionSource();
        var first = await HoldAsync(lease, gate.Task);

        var added = Panel.Leases.AddAttemptAsync(lease, attempt, Stop);
        var failed = Panel.Log.AppendAsync(lease, isCanceled ? 1 : 5, [Sample.Line("canceled, or does not follow")], [], canceled.Token);
        var line = Panel.Log.AppendAsync(lease, 1, [Sample.Line("a")], [], Stop);
        if (isCanceled)
        {
            await canceled.CancelAsync();
        }

        gate.SetResult();
        await Task.WhenAll(first, added, line);

        await Assert.ThrowsAnyAsync<Exception>(() => failed);
        Assert.Equal(attempt.Id, Assert.Single(await Panel.Deployments.ListAttemptsAsync(deployment.Id, Stop)).Id);
        Assert.Equal("a", Assert.Single(await Panel.Log.ReadAsync(deployment.Id, new LogQuery(0, 10), Stop)).Text);
    }

    [Fact]
    public async Task Succeed_FirstTime_MakesTheClusterReady()
    {
        var (cluster, deployment) = await Panel.AddClusterAsync();

        await Panel.FinishAsync(DeploymentStatus.Succeeded);

        var found = (await Panel.Clusters.FindAsync(cluster.Id, Stop))!;
        Assert.Equal((ClusterStatus.Ready, 1), (found.Status, found.Version));
        Assert.NotNull(found.ReadyAt);
        Assert.Equal(DeploymentStatus.Succeeded, (await Panel.Deployments.FindAsync(deployment.Id, Stop))!.Status);
    }

    [Fact]
    public async Task Reach_DeploymentContinues_StoresTheSpecAndKeepsTheLease()
    {
        var (cluster, deployment) = await Panel.AddClusterAsync();
        var lease = (await Panel.Leases.ClaimAsync("me", Stop))!;
        var spec = cluster.Spec with { Version = new KubernetesVersion(1, 21, 2) };

        await Panel.Leases.ReachAsync(lease, spec, null, Stop);

        var found = (await Panel.Clusters.FindAsync(cluster.Id, Stop))!;
        Assert.Equal((spec.Version, 1, null), (found.Spec.Version, found.Version, found.NeededPackageId));
        Assert.Equal(DeploymentStatus.Running, (await Panel.Deployments.FindAsync(deployment.Id, Stop))!.Status);
        Assert.True(await Panel.Leases.RenewAsync(lease, Stop));
    }

    [Fact]
    public async Task Succeed_NoMemberRemains_FreesHostsNameAndSecrets()
    {
        var (cluster, _) = await Panel.AddClusterAsync();
        await Panel.Clusters.SaveKubeconfigAsync(cluster.Id, Sample.Kubeconfig, Stop);

        await Panel.Leases.SucceedAsync((await Panel.Leases.ClaimAsync("me", Stop))!, cluster.Spec with { Members = [] }, null, Stop);

        Assert.Equal(ClusterStatus.Removed, (await Panel.Clusters.FindAsync(cluster.Id, Stop))!.Status);
        Assert.Null(await Panel.Clusters.OpenKubeconfigAsync(cluster.Id, Stop));
        await Panel.CreateClusterAsync(
            new Cluster
            {
                Name = cluster.Name,
                Spec = cluster.Spec,
                CreatedAt = Sample.Noon,
            }
        );
    }

    [Fact]
    public async Task Succeed_HostIsNotCleaned_StaysInTheClusterWhoseNameIsFree()
    {
        var (cluster, _) = await Panel.AddClusterAsync();

        await Panel.Leases.SucceedAsync(
            (await Panel.Leases.ClaimAsync("me", Stop))!,
            cluster.Spec with
            {
                Members = [],
                NotCleaned = cluster.Spec.Members,
            },
            null,
            Stop
        );

        var conflict = await Assert.ThrowsAsync<ConflictException>(() =>
            Panel.CreateClusterAsync(
                new Cluster
                {
                    Name = cluster.Name,
                    Spec = cluster.Spec,
                    CreatedAt = Sample.Noon,
                }
            )
        );
        Assert.Equal(
            $"Host {cluster.Spec.Members[0].HostName} left cluster {cluster.Name} without being cleaned. "
                + "Clean it first, on that cluster's page.",
            conflict.Message
        );
    }

    // Returns when the write has begun. It ends after the gate.
    private async Task<Task> HoldAsync(Lease lease, Task gate)
    {
        var begun = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var write = Panel
            .Get<SharedWrites>()
            .WriteAsync(
                lease,
                _ =>
                {
                    begun.TrySetResult();
                    return gate;
                },
                Stop
            );
        await await Task.WhenAny(begun.Task, write);
        return write;
    }
}
