using ClusterPanel.Core.Access;
using ClusterPanel.Core.Clusters;

namespace ClusterPanel.Core.Backups;

/// <summary>The schedule that a cluster gets when it comes to the panel, and its entry in the audit log.</summary>
public sealed record FirstSchedule(BackupSchedule Schedule, AuditEntry Entry)
{
    /// <summary>The first backup is due at once, and starts when the cluster is ready.</summary>
    /// <param name="wanted">Null for the default. Only its times count, because the target and the retention need an Administrator.</param>
    /// <exception cref="InvalidInputException">The expression or the time zone is invalid.</exception>
    public static FirstSchedule Of(Cluster cluster, BackupSchedule? wanted, Actor actor, DateTimeOffset now)
    {
        wanted ??= BackupSchedule.Default(cluster.Id, cluster.Spec.IsSimulator);
        var schedule = new BackupSchedule(cluster.Id)
        {
            Cron = wanted.Cron,
            TimeZone = wanted.TimeZone,
            DueAt = wanted.Cron is null ? null : now,
        };
        InvalidInputException.ThrowIfAny([.. schedule.Check(now)]);
        var audited = BackupMessages.AuditedSchedule(schedule, BackupTarget.Disk.Name);
        return new(schedule, actor.Did("backup.schedule", BackupMessages.AuditedScheduleOf(cluster.Name), null, audited));
    }
}
