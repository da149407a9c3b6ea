using System.Collections.ObjectModel;
using ClusterPanel.Core;
using ClusterPanel.Core.Access;
using ClusterPanel.Core.Backups;
using ClusterPanel.Core.Notifications;
using ClusterPanel.Infrastructure.Persistence;

namespace ClusterPanel.Infrastructure.Backups;

/// <summary>Backs up the panel's own database on its schedule. The master key is no part of that.</summary>
internal sealed class PanelBackups(BackupStore store, BackupVault vault, DatabaseBackup database, TimeProvider time)
{
    // After a failure, and if the panel that has begun the backup is killed.
    private static readonly TimeSpan Retry = TimeSpan.FromHours(1);

    public async Task RunAsync(BackupSchedule due, CancellationToken cancellationToken)
    {
        // In whole seconds, which the database gives back unchanged.
        var now = DateTimeOffset.FromUnixTimeSeconds(time.GetUtcNow().ToUnixTimeSeconds());
        var claimed = due with { DueAt = now + Retry };
        if (!await store.AdvanceAsync(due, claimed.DueAt, due.Problem, cancellationToken))
        {
            return;
        }

        var backup = new Backup(Guid.NewGuid(), Backup.OfPanel, Actor.Panel.Name, BackupOrigin.Scheduled) { TakenAt = now };
        try
        {
            await vault.SaveAsync(backup, "backup", to => database.SaveAsync(to, cancellationToken), cancellationToken);
            await vault.ReadAsync(backup.Id, Task.FromResult, cancellationToken);
            await vault.MarkVerifiedAsync(backup.Id, ReadOnlyDictionary<string, int>.Empty, cancellationToken);
            await store.AdvanceAsync(claimed, due.Next(time.GetUtcNow()), null, cancellationToken);
        }
        catch (Exception e) when (e is ConflictException or StartRefusedException or IOException or UnauthorizedAccessException)
        {
            var next = due.Next(time.GetUtcNow());
            await store.AdvanceAsync(
                claimed,
                next < claimed.DueAt ? next : claimed.DueAt,
                (e as IExplained)?.Reason ?? e.Message,
                cancellationToken
            );
            if (due.Problem is null)
            {
                await store.NotifyAsync(Notification.AboutPanelBackup(e.Message, now), cancellationToken);
            }
        }
    }
}
