using ClusterPanel.Core.Access;
using ClusterPanel.Core.Backups;
using ClusterPanel.Core.Engine;

namespace ClusterPanel.Core.Changes;

/// <summary>Backups and their schedules, for users. Only Administrators get at their content, or decide how long they last.</summary>
public sealed class BackupService(
    IAccess access,
    IAuditStore audit,
    BackupVault vault,
    IBackupStore store,
    IClusterStore clusters,
    IDeploymentStore deployments,
    BackupFiles files,
    TimeProvider time
)
{
    /// <summary>The fingerprint and date of the recovery key, or null if there is none.</summary>
    public async Task<RecoveryKeyFacts?> DescribeRecoveryKeyAsync(CancellationToken cancellationToken)
    {
        await access.RequireAsync(Role.Viewer, cancellationToken);
        return await store.DescribeRecoveryKeyAsync(cancellationToken);
    }

    /// <summary>Tests somebody's copy of a recovery key: whether new backups need it, and how many of the existing ones it opens.</summary>
    /// <exception cref="InvalidInputException">The text is no recovery key.</exception>
    public async Task<(string Fingerprint, bool IsCurrent, int Opened, int Backups)> TestRecoveryKeyAsync(
        string? typed,
        CancellationToken cancellationToken
    )
    {
        await access.RequireAsync(Role.Administrator, cancellationToken);
        var key = RecoveryKey.Read(typed) ?? throw new InvalidInputException("recoveryKey", BackupMessages.RecoveryKeyInvalid);
        var fingerprint = RecoveryKey.Fingerprint(key);
        var backups = await ListAsync(null, cancellationToken);
        var isCurrent = key == await store.OpenRecoveryKeyAsync(cancellationToken);
        return (fingerprint, isCurrent, backups.Count(b => b.KeyFingerprint == fingerprint), backups.Count);
    }

    /// <summary>A key for all future backups that nobody has seen before.</summary>
    public async Task<string> CreateRecoveryKeyAsync(CancellationToken cancellationToken)
    {
        var actor = await access.RequireAsync(Role.Administrator, cancellationToken);

        // A key that nobody has seen is as good as a new one. If it were replaced, its backups would open only with this panel.
        if (await store.DescribeRecoveryKeyAsync(cancellationToken) is null or { State: RecoveryKeyState.Unseen })
        {
            return await ShowRecoveryKeyAsync(cancellationToken);
        }

        await access.ConfirmAsync(actor, BackupChangeMessages.ReplacingKey, cancellationToken);
        var key = RecoveryKey.Create();
        await store.MarkRecoveryKeyAsync(key, RecoveryKeyState.Shown, null, cancellationToken);
        await store.SaveRecoveryKeyAsync(key, actor.Did("backup.key", BackupMessages.AuditedKey), cancellationToken);
        return key;
    }

    /// <summary>The recovery key, which is made if there is none.</summary>
    /// <exception cref="ConflictException">An administrator has confirmed having saved it.</exception>
    public async Task<string> ShowRecoveryKeyAsync(CancellationToken cancellationToken)
    {
        var actor = await access.RequireAsync(Role.Administrator, cancellationToken);
        await access.ConfirmAsync(actor, BackupChangeMessages.ShowingKey, cancellationToken);
        var key = await store.EnsureRecoveryKeyAsync(cancellationToken);
        if (await store.DescribeRecoveryKeyAsync(cancellationToken) is { IsSaved: true })
        {
            throw new ConflictException(BackupChangeMessages.KeyAlreadySaved);
        }

        var entry = actor.Did("backup.key-show", BackupMessages.AuditedKey);
        await store.MarkRecoveryKeyAsync(key, RecoveryKeyState.Shown, entry, cancellationToken);
        return key;
    }

    /// <summary>Records that the caller has a copy of the recovery key. The panel then no longer shows it.</summary>
    /// <param name="typed">That copy.</param>
    /// <exception cref="InvalidInputException">The text is not the key of new backups.</exception>
    public async Task ConfirmRecoveryKeyAsync(string? typed, CancellationToken cancellationToken)
    {
        var actor = await access.RequireAsync(Role.Administrator, cancellationToken);
        var key = RecoveryKey.Read(typed) ?? throw new InvalidInputException("recoveryKey", BackupMessages.RecoveryKeyInvalid);
        if (key != await store.OpenRecoveryKeyAsync(cancellationToken))
        {
            throw new InvalidInputException("recoveryKey", BackupChangeMessages.KeyNotCurrent);
        }

        var entry = actor.Did("backup.key-saved", BackupMessages.AuditedKey);
        await store.MarkRecoveryKeyAsync(key, RecoveryKeyState.Saved, entry, cancellationToken);
    }

    /// <summary>The complete backups of a cluster, of <see cref="Backup.OfPanel"/>, or with null of all. Newest first.</summary>
    public async Task<IReadOnlyList<Backup>> ListAsync(Guid? clusterId, CancellationToken cancellationToken)
    {
        await access.RequireAsync(Role.Viewer, cancellationToken);
        return await files.ListAsync(clusterId, cancellationToken);
    }

    /// <inheritdoc cref="IBackupStore.ListStatesAsync"/>
    public async Task<IReadOnlyList<BackupState>> ListStatesAsync(CancellationToken cancellationToken)
    {
        await access.RequireAsync(Role.Viewer, cancellationToken);
        return await store.ListStatesAsync(cancellationToken);
    }

    /// <summary>Looks for the file of a backup now, if the backup exists.</summary>
    /// <exception cref="ConflictException">The file is missing, or its target has failed.</exception>
    public async Task CheckAsync(Guid id, CancellationToken cancellationToken)
    {
        await access.RequireAsync(Role.Administrator, cancellationToken);
        if (
            await vault.FindAsync(id, cancellationToken) is { } backup
            && await files.CheckAsync([backup], cancellationToken) is [{ Missing: not null }]
        )
        {
            throw new ConflictException(DependentsMessages.BackupFileMissing(backup.FileName));
        }
    }

    /// <summary>The encrypted file of a backup. The caller disposes it.</summary>
    /// <exception cref="NotFoundException">The backup does not exist.</exception>
    /// <exception cref="ConflictException">The file is missing, or its target has failed.</exception>
    public async Task<(Backup Backup, Stream File)> DownloadAsync(Guid id, CancellationToken cancellationToken)
    {
        const string Action = "backup.download";
        var actor = await access.RequireAsync(Role.Administrator, cancellationToken);
        var backup = await vault.FindAsync(id, cancellationToken) ?? throw new NotFoundException(BackupMessages.BackupMissing);
        var audited = BackupMessages.Audited(backup.FileName);
        Stream? file = null;
        try
        {
            await CheckAsync(id, cancellationToken);
            file = await files.OpenAsync(backup, cancellationToken);
            await audit.AddAsync(actor.Did(Action, audited), cancellationToken);
            return (backup, file);
        }
        catch (ConflictException e) when (file is null)
        {
            await audit.AddAsync(actor.Failed(Action, audited, e.Reason), CancellationToken.None);
            throw;
        }
        catch when (file is not null)
        {
            await file.DisposeAsync();
            throw;
        }
    }

    /// <summary>Deletes a backup with its file, if it exists. Of one that is known to lack its file, it deletes the record.</summary>
    /// <exception cref="ConflictException">
    /// A cluster or a deployment needs it, its target has failed, or the panel notices only now that the file is missing.
    /// </exception>
    public async Task DeleteAsync(Guid id, CancellationToken cancellationToken)
    {
        var actor = await access.RequireAsync(Role.Administrator, cancellationToken);
        if (await vault.FindAsync(id, cancellationToken) is not { } seen)
        {
            return;
        }

        if (await deployments.IsRestoringAsync(seen.ClusterId, cancellationToken))
        {
            throw new ConflictException(BackupChangeMessages.NeededByRestore(seen.Name));
        }

        if (await deployments.FindAsync(id, cancellationToken) is { HasEnded: false } maker)
        {
            throw new ConflictException(DependentsMessages.BackupOfDeployment(maker.Kind.Text(maker.ClusterName)));
        }

        var backup = (await files.CheckAsync([seen], cancellationToken))[0];
        var own = await files.ListAsync(backup.ClusterId, cancellationToken);
        if (backup.Missing is not null && seen.Missing is null)
        {
            throw new ConflictException(DependentsMessages.FileNotDeleted(backup.FileName));
        }

        if (LastBackups.LeftWithout(await clusters.ListAsync(cancellationToken), own, b => b.Id == id) is [_, ..] names)
        {
            throw new ConflictException(DependentsMessages.LastBackup(names));
        }

        await vault.DeleteAsync(backup, actor, cancellationToken);
    }

    /// <summary>The schedule of a cluster or of <see cref="Backup.OfPanel"/>.</summary>
    /// <exception cref="NotFoundException">The cluster does not exist.</exception>
    public async Task<BackupSchedule> GetScheduleAsync(Guid clusterId, CancellationToken cancellationToken)
    {
        await access.RequireAsync(Role.Viewer, cancellationToken);
        await NameAsync(clusterId, cancellationToken);
        return await store.GetScheduleAsync(clusterId, cancellationToken);
    }

    /// <summary>Replaces a schedule. Operators can only set when a cluster is backed up.</summary>
    /// <exception cref="InvalidInputException">A field is invalid.</exception>
    /// <exception cref="NotFoundException">The cluster does not exist.</exception>
    public async Task<BackupSchedule> SaveScheduleAsync(BackupSchedule schedule, CancellationToken cancellationToken)
    {
        var actor = await access.RequireAsync(Role.Operator, cancellationToken);
        var name = await NameAsync(schedule.ClusterId, cancellationToken);
        var now = time.GetUtcNow();
        var old = await store.GetScheduleAsync(schedule.ClusterId, cancellationToken);
        if (
            schedule.ClusterId == Backup.OfPanel
            || (schedule.TargetId, schedule.KeepCount, schedule.KeepDays) != (old.TargetId, old.KeepCount, old.KeepDays)
        )
        {
            await access.RequireAsync(Role.Administrator, cancellationToken);
        }

        var targets = (await store.ListTargetsAsync(cancellationToken)).Append(BackupTarget.Disk).ToDictionary(t => t.Id, t => t.Name);
        schedule = schedule with { Cron = string.IsNullOrWhiteSpace(schedule.Cron) ? null : schedule.Cron.Trim(), Problem = null };
        List<FieldError> errors = [.. schedule.Check(now)];
        if (!targets.ContainsKey(schedule.TargetId))
        {
            errors.Add(new("targetId", BackupMessages.TargetMissing));
        }

        InvalidInputException.ThrowIfAny(errors);

        // A backup that is due stays so, for example if somebody only replaces its target.
        var isUnchanged = (schedule.Cron, schedule.TimeZone) == (old.Cron, old.TimeZone);
        var isDue = old.DueAt <= now && schedule.Cron is not null;
        schedule = schedule with { DueAt = isUnchanged || isDue ? old.DueAt : schedule.Next(now) };
        var entry = actor.Did("backup.schedule", BackupMessages.AuditedScheduleOf(name), Audited(old), Audited(schedule));
        await store.SaveScheduleAsync(schedule, entry, cancellationToken);
        return schedule;

        Message Audited(BackupSchedule s) => BackupMessages.AuditedSchedule(s, targets.GetValueOrDefault(s.TargetId, ""));
    }

    private async Task<string> NameAsync(Guid clusterId, CancellationToken cancellationToken) =>
        clusterId == Backup.OfPanel
            ? Actor.Panel.Name
            : (await clusters.FindAsync(clusterId, cancellationToken))?.Name
                ?? throw new NotFoundException(BackupChangeMessages.ClusterMissing);
}
