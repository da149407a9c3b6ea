using ClusterPanel.Core.Access;
using ClusterPanel.Core.Clusters;

namespace ClusterPanel.Core.Backups;

/// <summary>The schedule that is stored together with a new cluster, and its entry in the audit log.</summary>
public sealed record FirstSchedule(BackupSchedule Schedule, AuditEntry Entry)
{
    /// <summary>Takes only the times, because the target and the retention need an Administrator.</summary>
    /// <exception cref="InvalidInputException">The expression or the time zone is invalid.</exception>
    internal static FirstSchedule Of(Cluster cluster, BackupSchedule wanted, Actor actor)
    {
        var schedule = new BackupSchedule(cluster.Id) { Cron = wanted.Cron, TimeZone = wanted.TimeZone };
        InvalidInputException.ThrowIfAny([.. schedule.Check(cluster.CreatedAt)]);
        var audited = BackupMessages.AuditedSchedule(schedule, BackupTarget.Disk.Name);
        return new(
            schedule with
            {
                DueAt = schedule.Next(cluster.CreatedAt),
            },
            actor.Did("backup.schedule", BackupMessages.AuditedScheduleOf(cluster.Name), null, audited)
        );
    }
}
