using System.Security.Cryptography;
using ClusterPanel.Core.Access;
using ClusterPanel.Core.Backups;
using ClusterPanel.Core.Engine;

namespace ClusterPanel.Core.Changes;

/// <summary>Starts the backups of clusters that are due, and deletes expired ones. Any number of panels can do so at once.</summary>
public sealed class BackupScheduler(
    BackupVault vault,
    IBackupStore store,
    IDeploymentStore deployments,
    ClusterChangeService changes,
    TimeProvider time
)
{
    /// <summary>Starts a backup that is due. However many times were missed, it runs once. If it cannot start, it stays due.</summary>
    /// <returns>The ID of its deployment, or null if none has started.</returns>
    public async Task<Guid?> StartAsync(BackupSchedule due, CancellationToken cancellationToken)
    {
        // Without a running panel, owners make the backups that are due themselves.
        var now = time.GetUtcNow();
        var backups = await store.ListAsync(due.ClusterId, cancellationToken);
        if (backups.Any(b => b.VerifiedAt is not null && b.TakenAt > due.DueAt && b.TakenAt <= now && due.Next(b.TakenAt) > now))
        {
            await store.AdvanceAsync(due, due.Next(now), null, cancellationToken);
            return null;
        }

        // Every panel computes the same ID, so the database accepts the deployment only once, even after a crash.
        var id = new Guid(SHA256.HashData([.. due.ClusterId.ToByteArray(), .. BitConverter.GetBytes(due.DueAt!.Value.UtcTicks)])[..16]);
        Message? problem = null;
        try
        {
            if (await deployments.FindAsync(id, cancellationToken) is null)
            {
                await changes.StartAsPanelAsync(
                    new BackUpCluster(due.ClusterId) { Origin = BackupOrigin.Scheduled },
                    id,
                    cancellationToken
                );
            }
        }
        catch (ConflictException e)
        {
            problem = await deployments.FindAsync(id, cancellationToken) is null ? e.Reason : null;
        }

        await store.AdvanceAsync(due, problem is null ? due.Next(time.GetUtcNow()) : due.DueAt, problem, cancellationToken);
        return problem is null ? id : null;
    }

    /// <summary>Deletes the expired backups of all clusters and of the panel.</summary>
    /// <returns>Why targets have failed. Their backups stay until the next call.</returns>
    public async Task<IReadOnlyCollection<Message>> DeleteExpiredAsync(CancellationToken cancellationToken)
    {
        Dictionary<Guid, Message> failed = [];
        foreach (var own in (await store.ListAsync(null, cancellationToken)).GroupBy(b => b.ClusterId))
        {
            var expired = (await store.GetScheduleAsync(own.Key, cancellationToken)).Expired(own, time.GetUtcNow()).ToList();
            if (expired.Count == 0 || await deployments.IsRestoringAsync(own.Key, cancellationToken))
            {
                continue;
            }

            foreach (var backup in expired.Where(b => !failed.ContainsKey(b.TargetId)))
            {
                try
                {
                    await vault.DeleteAsync(backup, Actor.Panel, cancellationToken);
                }
                catch (ConflictException e)
                {
                    failed[backup.TargetId] = e.Reason;
                }
            }
        }

        return failed.Values;
    }
}
