using ClusterPanel.Core;
using ClusterPanel.Core.Backups;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Notifications;
using ClusterPanel.Infrastructure.Backups;
using ClusterPanel.Infrastructure.Persistence;
using ClusterPanel.Infrastructure.Tests.Persistence;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.Time.Testing;

namespace ClusterPanel.Infrastructure.Tests.Backups;

public abstract class BackupStoreTests(IDatabases databases) : DatabaseTests(databases)
{
    private const string Key = "0123-4567-89AB-CDEF-GHJK-MNPQ-RSTV-WXYZ";

    private IBackupStore Store => Panel.Get<IBackupStore>();

    [Fact]
    public async Task States_BackupFailsAndALaterOneIsVerified_HaveTheFailureInBetween()
    {
        var cluster = await RunningClusterAsync();
        await Store.SaveRecoveryKeyAsync(Key, TestPanel.Seeded, Stop);
        var schedule = (await StateAsync(cluster.Id)).Schedule;

        var failed = await QueueAsync(cluster, DeploymentKind.BackUp);
        await Panel.FinishAsync(DeploymentStatus.Failed);
        Assert.Equal((failed.Id, "reason"), (await StateAsync(cluster.Id)).Failure);

        var at = DateTimeOffset.FromUnixTimeSeconds(DateTimeOffset.UtcNow.ToUnixTimeSeconds() + 5);
        var backup = new Backup(Guid.NewGuid(), cluster.Id, cluster.Name, BackupOrigin.Scheduled)
        {
            VerifiedAt = at,
            Version = cluster.Spec.Version,
            Objects = new Dictionary<string, int> { ["pods"] = 3 },
        };
        await Store.SaveAsync(backup, Key, null, Stop);
        Assert.Equal(new(schedule, at, null), await StateAsync(cluster.Id));
        var (stored, key) = (await Store.OpenAsync(backup.Id, Stop))!.Value;
        Assert.Equal((3, Key, cluster.Spec.Version), (stored.Objects["pods"], key, stored.Version));
    }

    [Fact]
    public async Task EnsureRecoveryKey_SeveralCallersAtOnce_GetOneKeyThatNobodyHasSeen()
    {
        await using (var db = await Panel.Get<IDbContextFactory<AppDbContext>>().CreateDbContextAsync(Stop))
        {
            await db.Settings.Where(s => s.Key == "recovery-key").ExecuteDeleteAsync(Stop);
        }

        var keys = await Task.WhenAll(Enumerable.Range(0, 8).Select(_ => Task.Run(() => Store.EnsureRecoveryKeyAsync(Stop))));

        var facts = await Store.DescribeRecoveryKeyAsync(Stop);
        Assert.Equal((RecoveryKey.Fingerprint(Assert.Single(keys.Distinct())), RecoveryKeyState.Unseen), (facts!.Fingerprint, facts.State));
    }

    [Fact]
    public async Task Start_ClustersOfAnEarlierVersion_GetTheScheduleUnlessSwitchedOffOrOnlyImported()
    {
        var unscheduled = await RunningClusterAsync();
        var switchedOff = await RunningClusterAsync();
        var imported = await RunningClusterAsync();
        await Store.SaveScheduleAsync(new(switchedOff.Id), TestPanel.Seeded, Stop);
        await using (var db = await Panel.Get<IDbContextFactory<AppDbContext>>().CreateDbContextAsync(Stop))
        {
            await db.BackupSchedules.Where(s => s.ClusterId == unscheduled.Id || s.ClusterId == imported.Id).ExecuteDeleteAsync(Stop);
            await db.Deployments.Where(d => d.ClusterId == imported.Id).ExecuteDeleteAsync(Stop);
        }

        await Panel.Get<DatabaseStart>().RunAsync(Stop);

        await IsDueDailyAsync(unscheduled);
        Assert.Null((await Store.GetScheduleAsync(switchedOff.Id, Stop)).Cron);
        Assert.Null((await Store.GetScheduleAsync(imported.Id, Stop)).Cron);

        await QueueAsync(imported, DeploymentKind.Restore);
        await Panel.FinishAsync(DeploymentStatus.Succeeded);
        await IsDueDailyAsync(imported);
    }

    [Fact]
    public async Task Change_WhileAnAutomaticBackupRuns_IsQueuedWhenThatHasEnded()
    {
        var cluster = await RunningClusterAsync();
        var backup = await QueueAutomaticBackupAsync(cluster);
        Assert.Equal(DeploymentKind.CreateCluster, (await Panel.Deployments.FindCurrentAsync(cluster.Id, Stop))!.Kind);

        var joining = QueueAsync(cluster, DeploymentKind.AddNodes);
        await Panel.FinishAsync(DeploymentStatus.Succeeded);

        Assert.Equal((await joining).Id, (await Panel.Deployments.FindCurrentAsync(cluster.Id, Stop))!.Id);
        Assert.Empty(await Panel.Deployments.ListRequestsAsync(backup.Id, Stop));
        await Panel.FinishAsync(DeploymentStatus.Succeeded);
    }

    [Fact]
    public async Task Remedy_WhileAnAutomaticBackupRuns_StopsItAndHasItRepeatedWithoutAFinding()
    {
        var cluster = await RunningClusterAsync();
        var backup = await QueueAutomaticBackupAsync(cluster);

        var repairing = QueueAsync(cluster, DeploymentKind.RepairNodes);
        using var poll = new PeriodicTimer(TimeSpan.FromMilliseconds(20));
        using var limit = new CancellationTokenSource(TimeSpan.FromMinutes(1));
        while (await Panel.Deployments.ListRequestsAsync(backup.Id, Stop) is not [{ Kind: RequestKind.Stop }])
        {
            await poll.WaitForNextTickAsync(limit.Token);
        }

        await Panel.FinishAsync(DeploymentStatus.Canceled);
        await repairing;
        await Panel.FinishAsync(DeploymentStatus.Succeeded);

        var state = await StateAsync(cluster.Id);
        Assert.Null(state.Failure);
        Assert.True(state.Schedule.DueAt < DateTimeOffset.UtcNow.AddMinutes(1));
    }

    [Fact]
    public async Task AutomaticBackup_Fails_IsAFindingAndIsDueAgainWithinAnHour()
    {
        var cluster = await RunningClusterAsync();
        var backup = await QueueAutomaticBackupAsync(cluster);

        await Panel.FinishAsync(DeploymentStatus.Failed);

        var state = await StateAsync(cluster.Id);
        Assert.Equal(backup.Id, state.Failure?.Id);
        Assert.InRange(state.Schedule.DueAt!.Value, DateTimeOffset.UtcNow.AddMinutes(30), DateTimeOffset.UtcNow.AddHours(1));
    }

    [Fact]
    public async Task Backup_AfterAFailedChange_LeavesItResumableAndIsQueuedOncePerId()
    {
        var cluster = await RunningClusterAsync();
        var change = await QueueAsync(cluster, DeploymentKind.RepairNodes);
        await Panel.FinishAsync(DeploymentStatus.Failed);

        var backup = await QueueAsync(cluster, DeploymentKind.BackUp);
        await Panel.FinishAsync(DeploymentStatus.Succeeded);

        await Assert.ThrowsAsync<ConflictException>(() => QueueAsync(cluster, DeploymentKind.BackUp, backup.Id));
        await Panel.Deployments.RequeueAsync(change.Id, [], TestPanel.Seeded, Stop);
        await Panel.FinishAsync(DeploymentStatus.Succeeded);
    }

    [Fact]
    public async Task Target_UsedByASchedule_KeepsItsSecretsAndCannotBeRemoved()
    {
        var cluster = await RunningClusterAsync();
        var target = new BackupTarget($"far {Guid.NewGuid()}") { S3 = new("https://s3.invalid", "bucket", "id") };
        await Store.SaveTargetAsync(target, new("old"), TestPanel.Seeded, Stop);
        await Store.SaveTargetAsync(target, new("secret"), TestPanel.Seeded, Stop);
        await Store.SaveScheduleAsync(new(cluster.Id) { TargetId = target.Id }, TestPanel.Seeded, Stop);

        Assert.Equal((target, new TargetSecrets("secret")), await Store.OpenTargetAsync(target.Id, Stop));
        await Assert.ThrowsAsync<ConflictException>(() =>
            Store.SaveTargetAsync(target with { Id = Guid.NewGuid() }, new("a"), TestPanel.Seeded, Stop)
        );
        var refusal = await Assert.ThrowsAsync<ConflictException>(() => Store.DeleteTargetAsync(target, TestPanel.Seeded, Stop));
        Assert.Contains(cluster.Name, refusal.Message, StringComparison.Ordinal);

        await Store.SaveScheduleAsync(new(cluster.Id), TestPanel.Seeded, Stop);
        await Store.DeleteTargetAsync(target, TestPanel.Seeded, Stop);
        Assert.Null(await Store.OpenTargetAsync(target.Id, Stop));
    }

    [Fact]
    public async Task Update_FileGoesAndReturns_TheClusterHasNoVerifiedBackupInBetween()
    {
        var cluster = await RunningClusterAsync();
        var backup = new Backup(Guid.NewGuid(), cluster.Id, cluster.Name, BackupOrigin.Scheduled) { Size = 1, VerifiedAt = Sample.Noon };
        await Store.SaveRecoveryKeyAsync(RecoveryKey.Create(), TestPanel.Seeded, Stop);
        await Store.SaveAsync(backup, RecoveryKey.Create(), null, Stop);

        await Store.UpdateAsync(backup.Id, b => b.WithoutFile(Sample.Noon), Stop);
        Assert.Null(await VerifiedAtAsync());
        await Store.UpdateAsync(backup.Id, b => b.WithFile(), Stop);
        Assert.Equal(Sample.Noon, await VerifiedAtAsync());

        async Task<DateTimeOffset?> VerifiedAtAsync() =>
            (await Store.ListStatesAsync(Stop)).Single(s => s.Schedule.ClusterId == cluster.Id).VerifiedAt;
    }

    [Fact]
    public async Task PanelBackup_TwoPanelsAndATargetThatFailsTwice_NotifiesOnceAndRunsOnce()
    {
        var (time, folder) = (new FakeTimeProvider(new DateTimeOffset(2026, 5, 1, 3, 0, 0, TimeSpan.Zero)), new MemoryFolder());
        var vault = new BackupVault(Store, folder, time);
        var backups = new PanelBackups(Panel.Get<BackupStore>(), vault, Panel.Get<DatabaseBackup>(), time);
        var channel = new NotificationChannel($"on call {Guid.NewGuid()}", ChannelKind.Webhook) { Events = [EventTypes.PanelBackupFailed] };
        await Panel.Get<IChannelStore>().SaveAsync(channel, new(null, null, null), TestPanel.Seeded, Stop);
        await Store.SaveRecoveryKeyAsync(Key, TestPanel.Seeded, Stop);
        await Store.SaveScheduleAsync(
            new(Backup.OfPanel) { Cron = BackupSchedule.Daily, DueAt = time.GetUtcNow().AddDays(-5) },
            TestPanel.Seeded,
            Stop
        );

        foreach (var fails in new[] { true, true, false })
        {
            folder.OnChange = () => fails ? throw new IOException("No route") : Task.CompletedTask;
            var due = await Store.GetScheduleAsync(Backup.OfPanel, Stop);
            await Task.WhenAll(backups.RunAsync(due, Stop), backups.RunAsync(due, Stop));
            Assert.Equal(
                fails,
                (await StateAsync(Backup.OfPanel)).Schedule.Problem?.English.Contains("No route", StringComparison.Ordinal) == true
            );
            time.Advance(TimeSpan.FromHours(1));
        }

        Assert.Single(await Panel.Get<IChannelStore>().ListDeliveriesAsync(channel.Id, 10, Stop));
        Assert.Equal(new DateTimeOffset(2026, 5, 2, 2, 0, 0, TimeSpan.Zero), (await StateAsync(Backup.OfPanel)).Schedule.DueAt);
        var backup = Assert.Single(await Store.ListAsync(Backup.OfPanel, Stop), b => b.VerifiedAt is not null);
        var dump = await vault.ReadAsync(backup.Id, content => new StreamReader(content).ReadToEndAsync(Stop), Stop);
        Assert.Contains(channel.Name, dump, StringComparison.Ordinal);
        Assert.DoesNotContain(Key, dump, StringComparison.Ordinal);
        await Panel.Get<IChannelStore>().DeleteAsync(channel.Id, TestPanel.Seeded, Stop);
    }

    private async Task<BackupState> StateAsync(Guid id) => (await Store.ListStatesAsync(Stop)).Single(s => s.Schedule.ClusterId == id);

    private async Task<Cluster> RunningClusterAsync()
    {
        var (cluster, _) = await Panel.AddClusterAsync();
        await Panel.FinishAsync(DeploymentStatus.Succeeded);
        return cluster;
    }

    private async Task IsDueDailyAsync(Cluster cluster)
    {
        var schedule = await Store.GetScheduleAsync(cluster.Id, Stop);
        Assert.Equal(BackupSchedule.Daily, schedule.Cron);
        Assert.True(schedule.DueAt <= DateTimeOffset.UtcNow);
    }

    private async Task<Deployment> QueueAutomaticBackupAsync(Cluster cluster)
    {
        await Store.AdvanceAsync(await Store.GetScheduleAsync(cluster.Id, Stop), DateTimeOffset.UtcNow.AddDays(1), null, Stop);
        return await QueueAsync(cluster, DeploymentKind.BackUp, by: Core.Access.Actor.Panel.Name);
    }

    private async Task<Deployment> QueueAsync(Cluster cluster, DeploymentKind kind, Guid? id = null, string by = "olga")
    {
        var deployment = Deployment.Queued(cluster, kind, by, DateTimeOffset.UtcNow, id);
        var seen = await Panel.Clusters.FindAsync(cluster.Id, Stop);
        await Panel.Deployments.ChangeClusterAsync(deployment, Sample.Plan(cluster), seen!, TestPanel.Seeded, Stop);
        return deployment;
    }
}
