using ClusterPanel.Core.Access;
using ClusterPanel.Core.Backups;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using Microsoft.EntityFrameworkCore;

namespace ClusterPanel.Infrastructure.Persistence;

/// <summary>Sets when a cluster's backup is due, apart from the times of its schedule.</summary>
internal static class DueBackups
{
    private static readonly TimeSpan AfterFailure = TimeSpan.FromHours(1);

    /// <summary>
    /// Gives the default schedule to the running clusters that have none stored. A cluster that was only imported gets none, because its
    /// hosts can belong to another panel until it is restored.
    /// </summary>
    /// <param name="clusterId">One cluster, or null for all.</param>
    public static async Task AddMissingSchedulesAsync(
        this AppDbContext db,
        Guid? clusterId,
        TimeProvider time,
        CancellationToken cancellationToken
    )
    {
        var unscheduled = await db
            .Clusters.AsNoTracking()
            .Where(c => c.Status == ClusterStatus.Ready && (clusterId == null || c.Id == clusterId))
            .Where(c => !db.BackupSchedules.Any(s => s.ClusterId == c.Id))
            .ToListAsync(cancellationToken);
        foreach (var cluster in unscheduled.Where(c => !c.Spec.IsSimulator))
        {
            if (!await IsOnlyImportedAsync(db, cluster, cancellationToken))
            {
                var first = FirstSchedule.Of(cluster, null, Actor.Panel, time.GetUtcNow());
                db.Add(first.Schedule);
                db.Note(first.Entry, time);
            }
        }

        await db.SaveChangesAsync(cancellationToken);
    }

    /// <summary>Schedules the backup that must follow a deployment which has just ended.</summary>
    public static async Task ScheduleBackupAfterAsync(
        this AppDbContext db,
        Deployment ended,
        TimeProvider time,
        CancellationToken cancellationToken
    )
    {
        var now = time.GetUtcNow();
        switch (ended)
        {
            case { Kind: DeploymentKind.CreateCluster, Status: DeploymentStatus.Succeeded }:
                await db.ScheduleFirstBackupAsync(ended.ClusterId, time, cancellationToken);
                break;
            case { Kind: DeploymentKind.Restore, Status: DeploymentStatus.Succeeded }:
                await SetDueAsync(db.BackupSchedules.Where(s => s.ClusterId == ended.ClusterId && s.DueAt == null), now, cancellationToken);
                await db.AddMissingSchedulesAsync(ended.ClusterId, time, cancellationToken);
                break;
            case { IsAutomaticBackup: true, CanRetry: true }:
                await db.BackUpByAsync(ended.ClusterId, now + AfterFailure, cancellationToken);
                break;
        }
    }

    /// <summary>However long the creation has taken, its first backup is not overdue.</summary>
    public static async Task ScheduleFirstBackupAsync(
        this AppDbContext db,
        Guid clusterId,
        TimeProvider time,
        CancellationToken cancellationToken
    )
    {
        await SetDueAsync(db.BackupSchedules.Where(s => s.ClusterId == clusterId), time.GetUtcNow(), cancellationToken);
        await db.AddMissingSchedulesAsync(clusterId, time, cancellationToken);
    }

    /// <summary>Makes the next backup due at a time, unless it is due earlier or the schedule is switched off.</summary>
    public static Task BackUpByAsync(this AppDbContext db, Guid clusterId, DateTimeOffset latest, CancellationToken cancellationToken) =>
        SetDueAsync(db.BackupSchedules.Where(s => s.ClusterId == clusterId && s.DueAt > latest), latest, cancellationToken);

    /// <summary>The schedule of a removed cluster stays for the retention of its backups. An import and a restore start it again.</summary>
    public static Task PauseScheduleAsync(this AppDbContext db, Guid clusterId, CancellationToken cancellationToken) =>
        SetDueAsync(db.BackupSchedules.Where(s => s.ClusterId == clusterId), null, cancellationToken);

    private static Task<int> SetDueAsync(
        IQueryable<BackupSchedule> schedules,
        DateTimeOffset? dueAt,
        CancellationToken cancellationToken
    ) => schedules.Where(s => s.Cron != null).ExecuteUpdateAsync(s => s.SetProperty(x => x.DueAt, dueAt), cancellationToken);

    // Besides an import, only an adoption adds a cluster without a deployment.
    private static async Task<bool> IsOnlyImportedAsync(AppDbContext db, Cluster cluster, CancellationToken cancellationToken)
    {
        if (await db.Deployments.AnyAsync(d => d.ClusterId == cluster.Id && d.Status == DeploymentStatus.Succeeded, cancellationToken))
        {
            return false;
        }

        var backups = await db.Backups.Where(r => r.ClusterId == cluster.Id).Select(r => r.Backup).ToListAsync(cancellationToken);
        return cluster.Spec.Adopted is null || backups.Exists(b => b.Origin == BackupOrigin.Imported);
    }
}
