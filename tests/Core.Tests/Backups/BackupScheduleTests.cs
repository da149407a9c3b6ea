using System.Globalization;
using ClusterPanel.Core.Backups;
using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.Core.Tests.Changes;

namespace ClusterPanel.Core.Tests.Backups;

public sealed class BackupScheduleTests
{
    private static readonly BackupSchedule Daily = new(Samples.ClusterId) { Cron = BackupSchedule.Daily, DueAt = Samples.Now.AddDays(-3) };

    private readonly ClusterChangeBench _bench = new();

    public BackupScheduleTests() => (_bench.Backups.RecoveryKey, _bench.Backups.Schedules[Samples.ClusterId]) = (SampleBackup.Key, Daily);

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    private BackupSchedule Stored => _bench.Backups.Schedules[Samples.ClusterId];

    [Theory]
    [InlineData("2026-03-28T01:30Z", "2026-03-29T01:00Z", "2026-03-30T00:30Z")] // 02:30 does not exist on the 29th.
    [InlineData("2026-10-24T00:30Z", "2026-10-25T00:30Z", "2026-10-26T01:30Z")] // It comes twice on the 25th.
    public void Next_DaylightSavingChanges_IsOnceEachDay(params string[] times)
    {
        var schedule = Daily with { Cron = "30 2 * * *", TimeZone = "Europe/Berlin" };
        var expected = times.Select(t => (DateTimeOffset?)DateTimeOffset.Parse(t, CultureInfo.InvariantCulture)).ToList();

        Assert.Equal(expected.Skip(1), expected.SkipLast(1).Select(t => schedule.Next(t!.Value)));
    }

    [Fact]
    public async Task Start_ThreeRunsMissedAndTwoPanelsSeeIt_RunsOnce()
    {
        await _bench.Scheduler.StartAsync(Daily, Stop);
        var first = Assert.Single(_bench.Store.Deployments.Values);
        first.Status = DeploymentStatus.Succeeded;

        // The other panel has read the schedule before, and so would one that was killed before it could advance it.
        await _bench.Scheduler.StartAsync(Daily, Stop);

        Assert.Single(_bench.Store.Deployments);
        Assert.Equal((DeploymentKind.BackUp, "panel"), (first.Kind, first.CreatedBy));
        Assert.Equal(new DateTimeOffset(2026, 1, 3, 2, 0, 0, TimeSpan.Zero), Stored.DueAt);
    }

    [Fact]
    public async Task Start_WhileAnotherDeploymentRuns_StaysDueAndBecomesAFinding()
    {
        var change = new BackUpCluster(Samples.ClusterId);
        var other = await _bench.StartAsync(change, (await _bench.PreviewAsync(change)).Hash);

        await _bench.Scheduler.StartAsync(Daily, Stop);

        var finding = BackupFindings.Of(new(Stored, null, null), Samples.Now)!;
        Assert.Equal((Daily.DueAt, HealthLevel.Degraded), (Stored.DueAt, finding.Level));
        Assert.EndsWith(other.InTheWay.English, finding.Text.English, StringComparison.Ordinal);
        Assert.Null(BackupFindings.Of(new(Stored, null, null), Daily.DueAt!.Value.AddHours(1)));

        other.Status = DeploymentStatus.Succeeded;
        await _bench.Scheduler.StartAsync(Stored, Stop);
        Assert.Equal((2, null), (_bench.Store.Deployments.Count, Stored.Problem));
    }

    [Theory]
    [InlineData(0, 0)]
    [InlineData(2, 1)]
    public async Task Start_OwnerHasMadeABackupSinceItWasDue_MakesAnotherOnlyIfALaterTimeHasPassed(int days, int started)
    {
        var made = Aged(days, isVerified: true);
        _bench.Backups.Backups[made.Id] = (made, SampleBackup.Key);

        await _bench.Scheduler.StartAsync(Daily, Stop);

        Assert.Equal((started, Daily.Next(Samples.Now)), (_bench.Store.Deployments.Count, Stored.DueAt));
    }

    [Fact]
    public async Task Preview_WhileAnAutomaticBackupRuns_IsNotRefused()
    {
        await _bench.Scheduler.StartAsync(Daily, Stop);

        Assert.NotEmpty((await _bench.PlanAsync(new ResetCluster(Samples.ClusterId, []))).Stages);
    }

    [Fact]
    public async Task SaveSchedule_OtherTimesBeforeTheFirstBackup_LeavesThatBackupDue()
    {
        await _bench.BackupService.SaveScheduleAsync(Daily with { Cron = "0 3 * * 0" }, Stop);

        Assert.Equal(Daily.DueAt, Stored.DueAt);
    }

    [Fact]
    public void BackUp_AfterAStoppedDeployment_LeavesItResumable() => Assert.False(DeploymentKind.BackUp.SupersedesStopped());

    [Fact]
    public void Expired_SeededHistories_KeepTheNewestVerifiedWithinBothLimits()
    {
        var random = new Random(4);
        for (var i = 0; i < 500; i++)
        {
            var schedule = Daily with { KeepCount = random.Next(1, 5), KeepDays = random.Next(1, 20) };
            var all = Enumerable.Range(0, 30).Where(_ => random.Next(3) == 0).Select(age => Aged(age, random.Next(3) > 0)).ToList();

            var kept = all.Except(schedule.Expired(all, Samples.Now)).ToList();

            var verified = all.Where(b => b.VerifiedAt is not null).ToList();
            var young = verified.Count(b => b.AddedAt >= Samples.Now.AddDays(-schedule.KeepDays));
            Assert.Equal(verified.Take(Math.Clamp(young, 1, schedule.KeepCount)), kept.Where(b => b.VerifiedAt is not null));
        }
    }

    [Fact]
    public async Task DeleteExpired_TargetFailsAndThenWorks_ForgetsABackupOnlyWithItsFile()
    {
        Backup[] backups = [Aged(40, isVerified: true), Aged(50, isVerified: true)];
        Array.ForEach(backups, b => (_bench.Backups.Backups[b.Id], _bench.Folder.Files[b.FileName]) = ((b, ""), []));
        _bench.Folder.OnChange = () => throw new IOException("Connection refused");

        Assert.Contains(
            "Connection refused",
            Assert.Single(await _bench.Scheduler.DeleteExpiredAsync(Stop)).English,
            StringComparison.Ordinal
        );
        Assert.Equal(2, _bench.Backups.Backups.Count);

        _bench.Folder.OnChange = () => Task.CompletedTask;
        await _bench.Scheduler.DeleteExpiredAsync(Stop);
        Assert.Equal((backups[0].Id, backups[0].FileName), (_bench.Backups.Backups.Single().Key, _bench.Folder.Files.Single().Key));
    }

    private static Backup Aged(int days, bool isVerified) =>
        new(Guid.NewGuid(), Samples.ClusterId, "blue", BackupOrigin.Scheduled)
        {
            FileName = $"{days}",
            TakenAt = Samples.Now.AddDays(-days),
            AddedAt = Samples.Now.AddDays(-days),
            VerifiedAt = isVerified ? Samples.Now : null,
        };
}
