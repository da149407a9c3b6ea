using ClusterPanel.Core;
using ClusterPanel.Core.Backups;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;

namespace ClusterPanel.Infrastructure.Tests.Persistence;

public abstract class DeploymentStoreTests(IDatabases databases) : DatabaseTests(databases)
{
    [Fact]
    public async Task CreateCluster_NewCluster_StoresDeploymentAndPlan()
    {
        var (cluster, deployment) = await Panel.AddClusterAsync();

        Assert.Equivalent(deployment, await Panel.Deployments.FindAsync(deployment.Id, Stop), strict: true);
        Assert.Equal(Sample.Plan(cluster).Hash(), (await Panel.Deployments.ReadPlanAsync(deployment.Id, Stop)).Hash());
        Assert.Equal(new((cluster.Id, DeploymentStatus.Queued), 1), Assert.Single(await Panel.Deployments.CountAsync(Stop)));
    }

    [Fact]
    public async Task CreateCluster_NameIsTaken_NamesItAndStoresNothing()
    {
        var (there, _) = await Panel.AddClusterAsync();
        var other = await MakeClusterAsync(there.Name);

        var conflict = await Assert.ThrowsAsync<ConflictException>(() => Panel.CreateClusterAsync(other));

        Assert.Equal($"A cluster named {there.Name} already exists.", conflict.Message);
        Assert.Single(await Panel.Deployments.ListAsync(null, 10, Stop));
    }

    [Fact]
    public async Task CreateCluster_HostOfAnotherCluster_NamesBoth()
    {
        var (there, _) = await Panel.AddClusterAsync();
        var package = (await Panel.Packages.ListAsync(Stop))[0];
        var other = Sample.Cluster(package, await Panel.Hosts.ListAsync(Stop));

        var conflict = await Assert.ThrowsAsync<ConflictException>(() => Panel.CreateClusterAsync(other));

        Assert.Equal($"Host {there.Spec.Members[0].HostName} already belongs to cluster {there.Name}.", conflict.Message);
    }

    [Fact]
    public async Task CreateCluster_SamePlanStartedTwiceAtOnce_IsCreatedOnce()
    {
        var cluster = await MakeClusterAsync();

        var outcomes = await Task.WhenAll(
            Enumerable
                .Range(0, 4)
                .Select(_ =>
                    Task.Run(async () =>
                    {
                        try
                        {
                            await Panel.CreateClusterAsync(cluster);
                            return null;
                        }
                        catch (ConflictException e)
                        {
                            return e.Message;
                        }
                    })
                )
        );

        Assert.Single(outcomes, o => o is null);
        Assert.All(outcomes.OfType<string>(), o => Assert.Contains(cluster.Name, o, StringComparison.Ordinal));
    }

    [Fact]
    public async Task CreateCluster_PackageRemovedMeanwhile_IsAConflict()
    {
        var cluster = await MakeClusterAsync();
        await Panel.Packages.DeleteAsync(cluster.Spec.PackageId, TestPanel.Seeded, Stop);

        await Assert.ThrowsAsync<ConflictException>(() => Panel.CreateClusterAsync(cluster));
    }

    [Fact]
    public async Task CreateCluster_WithASchedule_StoresItToo()
    {
        var cluster = await MakeClusterAsync();
        var schedule = new BackupSchedule(cluster.Id) { Cron = BackupSchedule.Daily, DueAt = Sample.Noon };
        var backups = new FirstSchedule(schedule, TestPanel.Seeded);

        await Panel.Deployments.CreateClusterAsync(
            cluster,
            Sample.Deployment(cluster),
            Sample.Plan(cluster),
            backups,
            TestPanel.Seeded,
            Stop
        );

        Assert.Equal(schedule, await Panel.Get<IBackupStore>().GetScheduleAsync(cluster.Id, Stop));
    }

    [Fact]
    public async Task ReadPlan_Unknown_IsNotFound() =>
        await Assert.ThrowsAnyAsync<KeyNotFoundException>(() => Panel.Deployments.ReadPlanAsync(Guid.NewGuid(), Stop));

    [Fact]
    public async Task List_OfOneClusterOrAll_IsNewestFirst()
    {
        var (first, firstDeployment) = await Panel.AddClusterAsync();
        var second = await MakeClusterAsync();
        var secondDeployment = Sample.Deployment(second, Sample.Noon.AddMicroseconds(1));
        await Panel.Deployments.CreateClusterAsync(second, secondDeployment, Sample.Plan(second), null, TestPanel.Seeded, Stop);

        Assert.Equal([secondDeployment.Id, firstDeployment.Id], (await Panel.Deployments.ListAsync(null, 10, Stop)).Select(d => d.Id));
        Assert.Equal([secondDeployment.Id], (await Panel.Deployments.ListAsync(null, 1, Stop)).Select(d => d.Id));
        Assert.Equal([firstDeployment.Id], (await Panel.Deployments.ListAsync(first.Id, 10, Stop)).Select(d => d.Id));
    }

    [Fact]
    public async Task ChangeCluster_HostIsReplaced_LeavesOnlyAtTheEnd()
    {
        var (cluster, _) = await Panel.AddClusterAsync();
        await Panel.FinishAsync(DeploymentStatus.Succeeded);
        var seen = (await Panel.Clusters.FindAsync(cluster.Id, Stop))!;
        var old = seen.Spec.Members[0];
        var host = Assert.Single(await Panel.AddHostsAsync(1));
        var plan = new Plan(
            "Replace",
            [],
            seen.Spec with
            {
                Members = [.. seen.Spec.Members.Skip(1), old with { HostId = host.Id, HostName = host.Name }],
                NotCleaned = [old],
            }
        );

        await Panel.Deployments.ChangeClusterAsync(
            Sample.Deployment(cluster, Sample.Noon.AddMinutes(1)),
            plan,
            seen,
            TestPanel.Seeded,
            Stop
        );

        await Panel.Leases.BeginAsync((await Panel.Leases.ClaimAsync("me", Stop))!, plan.Spec, null, Stop);

        var spec = (await Panel.Clusters.FindAsync(cluster.Id, Stop))!.Spec;
        Assert.Equal(plan.Spec.Members.Append(old), spec.Members);
        Assert.Empty(spec.NotCleaned);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    public async Task ChangeCluster_EveryKindCanceledAtOnce_LeavesTheRecordAndFreesTheHost(int seed)
    {
        var (cluster, _) = await Panel.AddClusterAsync();
        await Panel.FinishAsync(DeploymentStatus.Succeeded);
        var (random, kinds, before) = (new Random(seed), Enum.GetValues<DeploymentKind>(), await RecordAsync());
        random.Shuffle(kinds);
        foreach (var (index, kind) in kinds.Index())
        {
            var (seen, host) = ((await Panel.Clusters.FindAsync(cluster.Id, Stop))!, Assert.Single(await Panel.AddHostsAsync(1)));
            var added = seen.Spec.Members[0] with { HostId = host.Id, HostName = host.Name };
            var spec = seen.Spec with
            {
                Members = random.Next(4) == 0 ? [] : [added, .. seen.Spec.Members.Skip(random.Next(2))],
                EncryptsSecrets = true,
                HasKeptMasters = !seen.Spec.HasKeptMasters,
            };
            var deployment = Deployment.Queued(seen, kind, "olga", Sample.Noon.AddMinutes(index + 1), null);
            await Panel.Deployments.ChangeClusterAsync(deployment, new("", [], spec), seen, TestPanel.Seeded, Stop);
            Assert.Equal(before.Record, (await RecordAsync()).Record);

            await Panel.FinishAsync(DeploymentStatus.Canceled);

            Assert.Equal(before, await RecordAsync());
        }

        async Task<(string Record, long Hosts)> RecordAsync()
        {
            var stored = (await Panel.Clusters.FindAsync(cluster.Id, Stop))!;
            var record = System.Text.Json.JsonSerializer.Serialize(new object?[] { stored.Spec, stored.Status, stored.NeededPackageId });
            return (record, await Panel.CountAsync($"""SELECT COUNT(*) AS "Value" FROM "ClusterHosts" """));
        }
    }

    [Fact]
    public async Task ChangeCluster_Reset_IsStoredWithTheClustersState()
    {
        var (cluster, _) = await Panel.AddClusterAsync();
        await Panel.FinishAsync(DeploymentStatus.Failed);

        await ResetAsync(cluster);
        await Panel.Leases.BeginAsync((await Panel.Leases.ClaimAsync("me", Stop))!, cluster.Spec with { Members = [] }, null, Stop);

        var found = (await Panel.Clusters.FindAsync(cluster.Id, Stop))!;
        Assert.Equal((ClusterStatus.Resetting, 2), (found.Status, found.Version));
    }

    [Fact]
    public async Task ChangeCluster_ChangedSinceItWasSeen_IsRefused()
    {
        var (cluster, _) = await Panel.AddClusterAsync();
        await Panel.FinishAsync(DeploymentStatus.Succeeded);

        await Assert.ThrowsAsync<ConflictException>(() => ResetAsync(cluster));

        Assert.Single(await Panel.Deployments.ListAsync(cluster.Id, 10, Stop));
    }

    [Fact]
    public async Task ChangeCluster_AnotherDeploymentIsInProgress_IsRefused()
    {
        var (cluster, _) = await Panel.AddClusterAsync();

        var conflict = await Assert.ThrowsAsync<ConflictException>(() => ResetAsync(cluster));

        Assert.Equal((await Panel.Deployments.ListAsync(cluster.Id, 1, Stop))[0].InTheWay, conflict.Message);
        Assert.Equal(ClusterStatus.Creating, (await Panel.Clusters.FindAsync(cluster.Id, Stop))!.Status);
    }

    private Task ResetAsync(Cluster seen) =>
        Panel.Deployments.ChangeClusterAsync(
            new Deployment
            {
                ClusterId = seen.Id,
                ClusterName = seen.Name,
                Kind = DeploymentKind.ResetCluster,
                CreatedBy = "olga",
                CreatedAt = Sample.Noon.AddMinutes(1),
            },
            Sample.Plan(seen) with
            {
                Spec = seen.Spec with { Members = [] },
            },
            seen,
            TestPanel.Seeded,
            Stop
        );

    private async Task<Cluster> MakeClusterAsync(string? name = null)
    {
        var package = Sample.Package();
        await Panel.Packages.AddAsync(package, TestPanel.Seeded, Stop);
        return Sample.Cluster(package, await Panel.AddHostsAsync(2), name);
    }
}
