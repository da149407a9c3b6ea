using System.Globalization;
using System.Text.Json;
using ClusterPanel.Core;
using ClusterPanel.Core.Access;
using ClusterPanel.Core.Backups;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Notifications;
using ClusterPanel.Core.Steps;
using ClusterPanel.Infrastructure.Persistence.Rows;
using ClusterPanel.Infrastructure.Secrets;
using Microsoft.EntityFrameworkCore;

namespace ClusterPanel.Infrastructure.Persistence;

internal sealed class BackupStore(
    IDbContextFactory<AppDbContext> factory,
    SettingStore settings,
    SecretProtector protector,
    KeysOfBackups keys,
    TimeProvider time
) : IBackupStore
{
    private const string KeySetting = "recovery-key";
    private const string SinceSetting = "recovery-key-since";

    public async Task<string> EnsureRecoveryKeyAsync(CancellationToken cancellationToken)
    {
        if (await OpenRecoveryKeyAsync(cancellationToken) is { } present)
        {
            return present;
        }

        // The mark comes first, because a key without one counts as saved.
        var key = RecoveryKey.Create();
        await MarkRecoveryKeyAsync(key, RecoveryKeyState.Unseen, null, cancellationToken);
        await settings.SaveAsync(SinceSetting, time.GetUtcNow().ToString("O"), cancellationToken);
        var entry = Actor.Panel.Did("backup.key", StoreMessages.AuditedFirstKey);
        await settings.AddUnlessPresentAsync(KeySetting, Protect(key), entry, cancellationToken);
        return (await OpenRecoveryKeyAsync(cancellationToken))!;
    }

    public async Task<string?> OpenRecoveryKeyAsync(CancellationToken cancellationToken) =>
        await settings.FindAsync(KeySetting, cancellationToken) is { } stored
            ? protector.Unprotect(SecretKind.RecoveryKey, Guid.Empty, Convert.FromBase64String(stored))
            : null;

    public async Task<RecoveryKeyFacts?> DescribeRecoveryKeyAsync(CancellationToken cancellationToken)
    {
        if (await OpenRecoveryKeyAsync(cancellationToken) is not { } key)
        {
            return null;
        }

        var since = await settings.FindAsync(SinceSetting, cancellationToken);
        var state = await settings.FindAsync(StateSetting(key), cancellationToken);
        return new(
            RecoveryKey.Fingerprint(key),
            since is null ? null : DateTimeOffset.Parse(since, CultureInfo.InvariantCulture),
            state is null ? RecoveryKeyState.Saved : Enum.Parse<RecoveryKeyState>(state)
        );
    }

    public async Task SaveRecoveryKeyAsync(string key, AuditEntry entry, CancellationToken cancellationToken)
    {
        await settings.SaveAsync(SinceSetting, time.GetUtcNow().ToString("O"), cancellationToken);
        await settings.SaveAsync(KeySetting, Protect(key), entry, cancellationToken);
    }

    public Task MarkRecoveryKeyAsync(string key, RecoveryKeyState state, AuditEntry? entry, CancellationToken cancellationToken) =>
        settings.SaveAsync(StateSetting(key), state.ToString(), entry, cancellationToken);

    public async Task<IReadOnlyList<Backup>> ListAsync(Guid? clusterId, CancellationToken cancellationToken)
    {
        await using var db = await factory.CreateDbContextAsync(cancellationToken);
        var rows = await db.Backups.AsNoTracking().Where(r => clusterId == null || r.ClusterId == clusterId).ToListAsync(cancellationToken);
        return
        [
            .. rows.OrderByDescending(r => r.Backup.AddedAt)
                .Select(r =>
                    r.Backup with
                    {
                        KeyFingerprint = RecoveryKey.Fingerprint(protector.Unprotect(SecretKind.RecoveryKey, r.Id, r.Key)),
                    }
                ),
        ];
    }

    public async Task<(Backup Backup, string Key)?> OpenAsync(Guid id, CancellationToken cancellationToken)
    {
        await using var db = await factory.CreateDbContextAsync(cancellationToken);
        return await db.Backups.FindAsync([id], cancellationToken) is { } row
            ? (row.Backup, protector.Unprotect(SecretKind.RecoveryKey, id, row.Key))
            : null;
    }

    public async Task SaveAsync(Backup backup, string key, AuditEntry? entry, CancellationToken cancellationToken)
    {
        keys.Keep(key);
        var encrypted = protector.Protect(SecretKind.RecoveryKey, backup.Id, key);
        await using var db = await factory.CreateDbContextAsync(cancellationToken);
        var row = await db.Backups.FindAsync([backup.Id], cancellationToken) ?? db.Backups.Add(new() { Id = backup.Id }).Entity;
        (row.ClusterId, row.TargetId, row.VerifiedAt) = (backup.ClusterId, backup.TargetId, backup.VerifiedAt);
        (row.Backup, row.Key) = (backup, encrypted);
        db.Note(entry, time);
        await db.SaveChangesAsync(cancellationToken);
        await PanelSchedule.FollowAsync(db, backup, cancellationToken);
    }

    public async Task UpdateAsync(Guid id, Func<Backup, Backup> change, CancellationToken cancellationToken)
    {
        await using var db = await factory.CreateDbContextAsync(cancellationToken);
        var row = db.Backups.Where(r => r.Id == id);
        if (await row.Select(r => r.Backup).SingleOrDefaultAsync(cancellationToken) is { } stored)
        {
            var changed = change(stored);
            await row.ExecuteUpdateAsync(
                s => s.SetProperty(r => r.Backup, changed).SetProperty(r => r.VerifiedAt, changed.VerifiedAt),
                cancellationToken
            );
        }
    }

    public async Task DeleteAsync(Guid id, AuditEntry entry, CancellationToken cancellationToken)
    {
        await using var db = await factory.CreateDbContextAsync(cancellationToken);
        await db.DeleteAsync(db.Backups.Where(r => r.Id == id), entry, time, cancellationToken);
    }

    public async Task<BackupSchedule> GetScheduleAsync(Guid clusterId, CancellationToken cancellationToken)
    {
        await using var db = await factory.CreateDbContextAsync(cancellationToken);
        return await db.BackupSchedules.FindAsync([clusterId], cancellationToken) ?? new(clusterId);
    }

    public Task SaveScheduleAsync(BackupSchedule schedule, AuditEntry entry, CancellationToken cancellationToken) =>
        factory.InTransactionAsync(
            async db =>
            {
                await db.LockClusterAsync(schedule.ClusterId, cancellationToken);
                await db.BackupSchedules.Where(s => s.ClusterId == schedule.ClusterId).ExecuteDeleteAsync(cancellationToken);
                db.BackupSchedules.Add(schedule);
                db.Note(entry, time);
                await db.SaveChangesAsync(cancellationToken);
            },
            cancellationToken
        );

    public async Task<bool> AdvanceAsync(BackupSchedule seen, DateTimeOffset? dueAt, Message? problem, CancellationToken cancellationToken)
    {
        await using var db = await factory.CreateDbContextAsync(cancellationToken);
        var unchanged = db.BackupSchedules.Where(s => s.ClusterId == seen.ClusterId && s.DueAt == seen.DueAt);
        return await unchanged.ExecuteUpdateAsync(
                s => s.SetProperty(x => x.DueAt, dueAt).SetProperty(x => x.Problem, problem),
                cancellationToken
            ) == 1;
    }

    public async Task<IReadOnlyList<BackupState>> ListStatesAsync(CancellationToken cancellationToken)
    {
        await using var db = await factory.CreateDbContextAsync(cancellationToken);
        var running = db.Clusters.Where(c => c.Status == ClusterStatus.Ready).Select(c => c.Id);
        var schedules = await db
            .BackupSchedules.AsNoTracking()
            .Where(s => s.ClusterId == Backup.OfPanel || running.Contains(s.ClusterId))
            .ToDictionaryAsync(s => s.ClusterId, cancellationToken);
        var verified = await db
            .Backups.Where(r => r.ClusterId == Backup.OfPanel || running.Contains(r.ClusterId))
            .GroupBy(r => r.ClusterId)
            .Select(g => new { g.Key, At = g.Max(r => r.VerifiedAt) })
            .ToDictionaryAsync(g => g.Key, g => g.At, cancellationToken);

        var failed = await db
            .Deployments.WhereFinished()
            .Where(d => d.Kind == DeploymentKind.BackUp && d.Status != DeploymentStatus.Succeeded && running.Contains(d.ClusterId))
            .Where(d =>
                !db.Backups.Any(r => r.ClusterId == d.ClusterId && (r.VerifiedAt > d.EndedAt || (r.Id == d.Id && r.VerifiedAt != null)))
            )
            // A backup that the panel has stopped for a change is repeated.
            .Where(d => !db.DeploymentRequests.Any(r => r.DeploymentId == d.Id && r.By == Actor.Panel.Name))
            .OrderByDescending(d => d.EndedAt)
            .Select(d => new
            {
                d.ClusterId,
                d.Id,
                d.Reason,
            })
            .ToListAsync(cancellationToken);
        var rewritten = await db
            .Deployments.Where(d => d.Kind == DeploymentKind.ChangeSettings)
            .Where(d => db.Attempts.Any(a => a.DeploymentId == d.Id && a.Stage == AllSteps.RewriteSecretsKey))
            .GroupBy(d => d.ClusterId)
            .Select(g => new { g.Key, At = g.Max(d => d.EndedAt) })
            .ToDictionaryAsync(g => g.Key, g => g.At, cancellationToken);
        return
        [
            .. schedules
                .Keys.Union(verified.Keys)
                .Union(failed.Select(d => d.ClusterId))
                .Select(id => new BackupState(
                    schedules.GetValueOrDefault(id) ?? new(id),
                    verified.GetValueOrDefault(id),
                    failed.Find(d => d.ClusterId == id) is { } last ? (last.Id, last.Reason) : null
                )
                {
                    SecretsRewrittenAt = rewritten.GetValueOrDefault(id),
                }),
        ];
    }

    public async Task<IReadOnlyList<BackupTarget>> ListTargetsAsync(CancellationToken cancellationToken)
    {
        await using var db = await factory.CreateDbContextAsync(cancellationToken);
        return [.. (await db.BackupTargets.Select(r => r.Target).ToListAsync(cancellationToken)).OrderBy(t => t.Name, Names.Order)];
    }

    public async Task<(BackupTarget Target, TargetSecrets Secrets)?> OpenTargetAsync(Guid id, CancellationToken cancellationToken)
    {
        await using var db = await factory.CreateDbContextAsync(cancellationToken);
        return await db.BackupTargets.FindAsync([id], cancellationToken) is { } row
            ? (row.Target, JsonSerializer.Deserialize<TargetSecrets>(protector.Unprotect(SecretKind.BackupTarget, id, row.Secrets))!)
            : null;
    }

    public async Task SaveTargetAsync(BackupTarget target, TargetSecrets secrets, AuditEntry entry, CancellationToken cancellationToken)
    {
        var encrypted = protector.Protect(SecretKind.BackupTarget, target.Id, JsonSerializer.Serialize(secrets));
        await using var db = await factory.CreateDbContextAsync(cancellationToken);

        // As a whole, so that two changes at once cannot leave the secrets of one with the server of the other.
        var row = new BackupTargetRow
        {
            Id = target.Id,
            Name = target.Name,
            Target = target,
            Secrets = encrypted,
        };
        db.Entry(row).State = await db.BackupTargets.AnyAsync(r => r.Id == target.Id, cancellationToken)
            ? EntityState.Modified
            : EntityState.Added;
        db.Note(entry, time);
        try
        {
            await db.SaveChangesAsync(cancellationToken);
        }
        catch (DbUpdateException e) when (e.IsTaken())
        {
            throw new ConflictException(StoreMessages.TargetNameTaken(target.Name), e);
        }
    }

    public async Task DeleteTargetAsync(BackupTarget target, AuditEntry entry, CancellationToken cancellationToken)
    {
        await using var db = await factory.CreateDbContextAsync(cancellationToken);
        var users = db.BackupSchedules.Where(s => s.TargetId == target.Id).Select(s => s.ClusterId);
        var names = await db
            .Clusters.Where(c => users.Contains(c.Id) && c.Status != ClusterStatus.Removed)
            .Select(c => c.Name)
            .ToListAsync(cancellationToken);
        if (names.Count > 0 || await users.ContainsAsync(Backup.OfPanel, cancellationToken))
        {
            throw new ConflictException(StoreMessages.TargetInUse(target.Name, names.DefaultIfEmpty(Actor.Panel.Name)));
        }

        await db.Backups.Where(r => r.TargetId == target.Id).ExecuteDeleteAsync(cancellationToken);
        await db.DeleteAsync(db.BackupTargets.Where(r => r.Id == target.Id), entry, time, cancellationToken);
    }

    public async Task NotifyAsync(Notification news, CancellationToken cancellationToken)
    {
        await using var db = await factory.CreateDbContextAsync(cancellationToken);
        await db.NotifyAsync(news, time, cancellationToken);
        await db.SaveChangesAsync(cancellationToken);
    }

    private static string StateSetting(string key) => $"recovery-key-state-{RecoveryKey.Fingerprint(key)}";

    private string Protect(string key) => Convert.ToBase64String(protector.Protect(SecretKind.RecoveryKey, Guid.Empty, key));
}
