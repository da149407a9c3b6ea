using Cronos;

namespace ClusterPanel.Core.Backups;

/// <summary>When a cluster is backed up, where to, and how long its backups are kept.</summary>
/// <param name="ClusterId">The cluster, or <see cref="Backup.OfPanel"/>.</param>
public sealed record BackupSchedule(Guid ClusterId)
{
    /// <summary>Every day at 02:00.</summary>
    public const string Daily = "0 2 * * *";

    /// <summary>The largest <see cref="KeepCount"/>.</summary>
    public const int MaxKept = 1000;

    /// <summary>The largest <see cref="KeepDays"/>.</summary>
    public const int MaxDays = 3650;

    /// <summary>A cron expression with five fields. Null if backups are only made on request, and before upgrades and restores.</summary>
    public string? Cron { get; init; }

    /// <summary>The IANA time zone of <see cref="Cron"/>.</summary>
    public string TimeZone { get; init; } = "UTC";

    /// <summary>The target of all new backups.</summary>
    public Guid TargetId { get; init; } = BackupTarget.Disk.Id;

    /// <summary>How many of the newest verified backups are kept, and of how many days the last one is kept too.</summary>
    public int KeepCount { get; init; } = 14;

    /// <summary>After how many days a backup is deleted.</summary>
    public int KeepDays { get; init; } = 30;

    /// <summary>When the next backup is to start. It stays in the past until one has started. Null without <see cref="Cron"/>.</summary>
    public DateTimeOffset? DueAt { get; init; }

    /// <summary>Why the last scheduled backup did not start, or why that of the panel failed. Otherwise null.</summary>
    public Message? Problem { get; init; }

    /// <summary>The schedule of a cluster whose owner has chosen none. A simulated cluster has no etcd to back up.</summary>
    public static BackupSchedule Default(Guid clusterId, bool isSimulator) => new(clusterId) { Cron = isSimulator ? null : Daily };

    /// <summary>The first time after a moment, or null.</summary>
    public DateTimeOffset? Next(DateTimeOffset after) =>
        Cron is null
            ? null
            : CronExpression.Parse(Cron).GetNextOccurrence(after, TimeZoneInfo.FindSystemTimeZoneById(TimeZone))?.ToUniversalTime();

    /// <summary>The times after a moment. Empty if there are none, or if the expression or the time zone is invalid.</summary>
    public IEnumerable<DateTimeOffset> Upcoming(DateTimeOffset after)
    {
        var next = Check(after).Any(e => e.Field is "cron" or "timeZone") ? null : Next(after);
        for (; next is { } time; next = Next(time))
        {
            yield return time;
        }
    }

    /// <summary>The backups that are no longer kept, newest first. The cluster's last good backup is never among them.</summary>
    public IEnumerable<Backup> Expired(IEnumerable<Backup> backups, DateTimeOffset now)
    {
        // Another panel may still need an imported file. Backups from a clock that was ahead must not displace the newer ones.
        var own = backups.Where(b => b.Origin != BackupOrigin.Imported && b.TakenAt <= now).OrderByDescending(b => b.TakenAt).ToList();
        var verified = own.FindAll(b => b.VerifiedAt is not null);

        // A file can be missing only because its disk is not mounted.
        var lastGood = verified.FirstOrDefault() ?? own.Find(b => b.Missing?.VerifiedAt is not null) ?? own.Find(b => b.Size is not null);

        // Operators choose how often backups run, which must not shorten the history. They choose the time zone too, so days are in UTC.
        var lastOfDays = verified.DistinctBy(b => b.TakenAt.UtcDateTime.Date).Take(KeepCount).ToList();
        var oldestCounted = verified.ElementAtOrDefault(KeepCount - 1);
        var newest = oldestCounted is null ? own : own.Take(own.IndexOf(oldestCounted) + 1);
        var kept = newest.Concat(lastOfDays).Where(b => now - b.TakenAt <= TimeSpan.FromDays(KeepDays));
        return own.Except(kept).Where(b => b != lastGood);
    }

    internal IEnumerable<FieldError> Check(DateTimeOffset now)
    {
        if (!InputText.IsName(TimeZone, 100) || !TimeZoneInfo.TryFindSystemTimeZoneById(TimeZone, out _))
        {
            yield return new("timeZone", BackupMessages.TimeZoneUnknown(InputText.Shown(TimeZone)));
        }
        else if (Cron is not null && (!InputText.IsName(Cron, 200) || !CronExpression.TryParse(Cron, out _) || Next(now) is null))
        {
            yield return new("cron", BackupMessages.CronInvalid(InputText.Shown(Cron), Daily));
        }

        if (KeepCount is < 1 or > MaxKept)
        {
            yield return new("keepCount", BackupMessages.KeepCountInvalid(MaxKept));
        }

        if (KeepDays is < 1 or > MaxDays)
        {
            yield return new("keepDays", BackupMessages.KeepDaysInvalid(MaxDays));
        }
    }
}
