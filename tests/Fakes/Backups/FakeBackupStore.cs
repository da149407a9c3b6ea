using System.Collections.Concurrent;
using ClusterPanel.Core;
using ClusterPanel.Core.Access;
using ClusterPanel.Core.Backups;

namespace ClusterPanel.Tests.Fakes;

public sealed class FakeBackupStore : IBackupStore
{
    public string? RecoveryKey { get; set; }

    public ConcurrentDictionary<Guid, (Backup Backup, string Key)> Backups { get; } = new();

    public ConcurrentDictionary<Guid, BackupSchedule> Schedules { get; } = new();

    public ConcurrentDictionary<Guid, (BackupTarget Target, TargetSecrets Secrets)> Targets { get; } = new();

    public ConcurrentDictionary<string, RecoveryKeyState> KeyStates { get; } = new();

    public Task<string> EnsureRecoveryKeyAsync(CancellationToken cancellationToken)
    {
        if (RecoveryKey is null)
        {
            RecoveryKey = Core.Backups.RecoveryKey.Create();
            KeyStates[RecoveryKey] = RecoveryKeyState.Unseen;
        }

        return Task.FromResult(RecoveryKey);
    }

    public Task MarkRecoveryKeyAsync(string key, RecoveryKeyState state, AuditEntry? entry, CancellationToken cancellationToken) =>
        Task.FromResult(KeyStates[key] = state);

    public Task<string?> OpenRecoveryKeyAsync(CancellationToken cancellationToken) => Task.FromResult(RecoveryKey);

    public Task<RecoveryKeyFacts?> DescribeRecoveryKeyAsync(CancellationToken cancellationToken) =>
        Task.FromResult(
            RecoveryKey is null
                ? null
                : new RecoveryKeyFacts(Core.Backups.RecoveryKey.Fingerprint(RecoveryKey), null, KeyStates.GetValueOrDefault(RecoveryKey))
        );

    public Task SaveRecoveryKeyAsync(string key, AuditEntry entry, CancellationToken cancellationToken) =>
        Task.FromResult(RecoveryKey = key);

    public Task<IReadOnlyList<Backup>> ListAsync(Guid? clusterId, CancellationToken cancellationToken) =>
        Task.FromResult<IReadOnlyList<Backup>>([
            .. Backups
                .Values.Select(b => b.Backup with { KeyFingerprint = Core.Backups.RecoveryKey.Fingerprint(b.Key) })
                .Where(b => clusterId is null || b.ClusterId == clusterId),
        ]);

    public Task<(Backup Backup, string Key)?> OpenAsync(Guid id, CancellationToken cancellationToken) =>
        Task.FromResult<(Backup, string)?>(Backups.TryGetValue(id, out var found) ? found : null);

    public Task SaveAsync(Backup backup, string key, AuditEntry? entry, CancellationToken cancellationToken) =>
        Task.FromResult(Backups[backup.Id] = (backup, key));

    public Task UpdateAsync(Guid id, Func<Backup, Backup> change, CancellationToken cancellationToken) =>
        Task.FromResult(Backups.TryGetValue(id, out var stored) && Backups.TryUpdate(id, (change(stored.Backup), stored.Key), stored));

    public Task DeleteAsync(Guid id, AuditEntry entry, CancellationToken cancellationToken) =>
        Task.FromResult(Backups.TryRemove(id, out _));

    public Task<BackupSchedule> GetScheduleAsync(Guid clusterId, CancellationToken cancellationToken) =>
        Task.FromResult(Schedules.GetValueOrDefault(clusterId) ?? new(clusterId));

    public Task SaveScheduleAsync(BackupSchedule schedule, AuditEntry entry, CancellationToken cancellationToken) =>
        Task.FromResult(Schedules[schedule.ClusterId] = schedule);

    public Task<bool> AdvanceAsync(BackupSchedule seen, DateTimeOffset? dueAt, Message? problem, CancellationToken cancellationToken) =>
        Task.FromResult(
            Schedules[seen.ClusterId] is var stored
                && stored.DueAt == seen.DueAt
                && Schedules.TryUpdate(seen.ClusterId, stored with { DueAt = dueAt, Problem = problem }, stored)
        );

    public Task<IReadOnlyList<BackupState>> ListStatesAsync(CancellationToken cancellationToken) =>
        Task.FromResult<IReadOnlyList<BackupState>>([.. Schedules.Values.Select(s => new BackupState(s, null, null))]);

    public Task<IReadOnlyList<BackupTarget>> ListTargetsAsync(CancellationToken cancellationToken) =>
        Task.FromResult<IReadOnlyList<BackupTarget>>([.. Targets.Values.Select(t => t.Target)]);

    public Task<(BackupTarget Target, TargetSecrets Secrets)?> OpenTargetAsync(Guid id, CancellationToken cancellationToken) =>
        Task.FromResult<(BackupTarget, TargetSecrets)?>(Targets.TryGetValue(id, out var found) ? found : null);

    public Task SaveTargetAsync(BackupTarget target, TargetSecrets secrets, AuditEntry entry, CancellationToken cancellationToken) =>
        Task.FromResult(Targets[target.Id] = (target, secrets));

    public Task DeleteTargetAsync(BackupTarget target, AuditEntry entry, CancellationToken cancellationToken) =>
        Task.FromResult(Targets.TryRemove(target.Id, out _));
}
