using ClusterPanel.Core.Access;

namespace ClusterPanel.Core.Backups;

/// <summary>Stores what the panel knows about backups. Keys and secrets are encrypted.</summary>
public interface IBackupStore
{
    /// <summary>The key for new backups, or null until the panel has needed one.</summary>
    Task<string?> OpenRecoveryKeyAsync(CancellationToken cancellationToken);

    /// <summary>The key for new backups, which is made if there is none. Panels that ask at once get the same key.</summary>
    Task<string> EnsureRecoveryKeyAsync(CancellationToken cancellationToken);

    /// <summary>The fingerprint and date of the recovery key, or null.</summary>
    Task<RecoveryKeyFacts?> DescribeRecoveryKeyAsync(CancellationToken cancellationToken);

    /// <summary>Replaces that key. Existing backups keep theirs.</summary>
    Task SaveRecoveryKeyAsync(string key, AuditEntry entry, CancellationToken cancellationToken);

    /// <summary>Records who has a key. A key without such a record counts as saved.</summary>
    Task MarkRecoveryKeyAsync(string key, RecoveryKeyState state, AuditEntry? entry, CancellationToken cancellationToken);

    /// <summary>The backups of a cluster, or of all, newest first. Includes those whose file is incomplete.</summary>
    Task<IReadOnlyList<Backup>> ListAsync(Guid? clusterId, CancellationToken cancellationToken);

    /// <summary>A backup with its key, or null.</summary>
    Task<(Backup Backup, string Key)?> OpenAsync(Guid id, CancellationToken cancellationToken);

    /// <summary>Adds or replaces a backup.</summary>
    Task SaveAsync(Backup backup, string key, AuditEntry? entry, CancellationToken cancellationToken);

    /// <summary>Changes a backup as it is stored now, unless it was deleted.</summary>
    Task UpdateAsync(Guid id, Func<Backup, Backup> change, CancellationToken cancellationToken);

    /// <summary>Forgets a backup.</summary>
    Task DeleteAsync(Guid id, AuditEntry entry, CancellationToken cancellationToken);

    /// <summary>A cluster's schedule, or the default.</summary>
    Task<BackupSchedule> GetScheduleAsync(Guid clusterId, CancellationToken cancellationToken);

    /// <summary>Adds or replaces a schedule.</summary>
    Task SaveScheduleAsync(BackupSchedule schedule, AuditEntry entry, CancellationToken cancellationToken);

    /// <summary>Sets when a schedule is due, and its problem. False if it is no longer due when it was seen to be.</summary>
    Task<bool> AdvanceAsync(BackupSchedule seen, DateTimeOffset? dueAt, Message? problem, CancellationToken cancellationToken);

    /// <summary>The state of the panel and of each running cluster that has a schedule, a backup, or a failed one.</summary>
    Task<IReadOnlyList<BackupState>> ListStatesAsync(CancellationToken cancellationToken);

    /// <summary>The targets that users have added, by name.</summary>
    Task<IReadOnlyList<BackupTarget>> ListTargetsAsync(CancellationToken cancellationToken);

    /// <summary>The target with this ID and its secrets, or null.</summary>
    Task<(BackupTarget Target, TargetSecrets Secrets)?> OpenTargetAsync(Guid id, CancellationToken cancellationToken);

    /// <summary>Adds or replaces a target.</summary>
    /// <exception cref="ConflictException">The name is taken.</exception>
    Task SaveTargetAsync(BackupTarget target, TargetSecrets secrets, AuditEntry entry, CancellationToken cancellationToken);

    /// <summary>Forgets a target and the backups on it. Their files stay.</summary>
    /// <exception cref="ConflictException">A schedule uses it.</exception>
    Task DeleteTargetAsync(BackupTarget target, AuditEntry entry, CancellationToken cancellationToken);
}
