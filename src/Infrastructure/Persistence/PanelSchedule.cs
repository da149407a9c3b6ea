using ClusterPanel.Core.Backups;
using Microsoft.EntityFrameworkCore;

namespace ClusterPanel.Infrastructure.Persistence;

/// <summary>When the panel backs up its own database without being told to.</summary>
internal static class PanelSchedule
{
    // An hour after the clusters, so that a restored database lists their last backups.
    private const string Daily = "0 3 * * *";

    /// <summary>Adds the daily schedule. One that was switched off has a row, and stays off. Runs under the start lock.</summary>
    public static async Task EnsureAsync(AppDbContext db, DateTimeOffset now, CancellationToken cancellationToken)
    {
        if (!await db.BackupSchedules.AnyAsync(s => s.ClusterId == Backup.OfPanel, cancellationToken))
        {
            var daily = new BackupSchedule(Backup.OfPanel) { Cron = Daily };
            db.BackupSchedules.Add(daily with { DueAt = await db.Clusters.AnyAsync(cancellationToken) ? now : daily.Next(now) });
            await db.SaveChangesAsync(cancellationToken);
        }
    }

    /// <summary>Makes the panel's backup due after the first verified one of a cluster, which no earlier one lists.</summary>
    public static async Task FollowAsync(AppDbContext db, Backup stored, CancellationToken cancellationToken)
    {
        var others = db.Backups.Where(r => r.ClusterId == stored.ClusterId && r.Id != stored.Id && r.VerifiedAt != null);
        if (stored.ClusterId != Backup.OfPanel && stored.VerifiedAt is not null && !await others.AnyAsync(cancellationToken))
        {
            await db
                .BackupSchedules.Where(s => s.ClusterId == Backup.OfPanel && s.Cron != null)
                .ExecuteUpdateAsync(s => s.SetProperty(x => x.DueAt, stored.VerifiedAt), cancellationToken);
        }
    }
}
