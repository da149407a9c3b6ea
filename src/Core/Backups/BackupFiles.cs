namespace ClusterPanel.Core.Backups;

/// <summary>
/// Looks whether the files of backups are still on their targets, and records it. It compares sizes, and reads no content. A target that
/// fails causes a <see cref="ConflictException"/>, and its backups stay as they were last seen.
/// </summary>
public sealed class BackupFiles(BackupVault vault, IBackupStore store, IBackupFolders folders, TimeProvider time)
{
    /// <summary>The complete backups of a cluster, or of all, newest first. Looks for those on the panel's disk, which is cheap.</summary>
    public async Task<IReadOnlyList<Backup>> ListAsync(Guid? clusterId, CancellationToken cancellationToken)
    {
        var complete = (await store.ListAsync(clusterId, cancellationToken)).Where(b => b.Size is not null);
        var byIsOnDisk = complete.ToLookup(b => b.TargetId == BackupTarget.Disk.Id);
        var onDisk = await CheckAsync([.. byIsOnDisk[true]], cancellationToken);
        return [.. onDisk.Concat(byIsOnDisk[false]).OrderByDescending(b => b.TakenAt)];
    }

    /// <summary>The complete backups on a target, as they were last seen.</summary>
    public async Task<IReadOnlyList<Backup>> ListOnAsync(Guid targetId, CancellationToken cancellationToken) =>
        [.. (await store.ListAsync(null, cancellationToken)).Where(b => b.Size is not null && b.TargetId == targetId)];

    /// <summary>Looks for the files of backups that share a target, and returns these backups as they are now.</summary>
    public async Task<IReadOnlyList<Backup>> CheckAsync(IReadOnlyList<Backup> backups, CancellationToken cancellationToken)
    {
        if (backups.Count == 0)
        {
            return [];
        }

        using var folder = await vault.OpenFolderAsync(backups[0].TargetId, cancellationToken);
        return await RecordAsync(backups, await FindMissingAsync(folder, backups, cancellationToken), cancellationToken);
    }

    /// <summary>The file of a backup as it is stored. The caller disposes it.</summary>
    internal async Task<Stream> OpenAsync(Backup backup, CancellationToken cancellationToken)
    {
        var folder = await vault.OpenFolderAsync(backup.TargetId, cancellationToken);
        try
        {
            return await folder.OpenAsync(backup.FileName, cancellationToken, owns: true);
        }
        catch
        {
            folder.Dispose();
            throw;
        }
    }

    /// <summary>The backups whose files the panel would not find with these settings of their target. Records nothing.</summary>
    internal async Task<IReadOnlyList<Backup>> FindMissingAsync(
        BackupTarget target,
        TargetSecrets secrets,
        IReadOnlyList<Backup> backups,
        CancellationToken cancellationToken
    )
    {
        using var folder = new TimeLimitedFolder(target, secrets, folders.Open(target, secrets), time);
        return await FindMissingAsync(folder, backups, cancellationToken);
    }

    /// <summary>Stores which of these backups lack their files, and that the others have them.</summary>
    internal async Task<IReadOnlyList<Backup>> RecordAsync(
        IReadOnlyList<Backup> backups,
        IReadOnlyList<Backup> missing,
        CancellationToken cancellationToken
    )
    {
        var ids = missing.Select(b => b.Id).ToHashSet();
        var now = time.GetUtcNow();
        foreach (var seen in backups.Where(b => ids.Contains(b.Id) != (b.Missing is not null)))
        {
            // An import can have given the backup another file meanwhile.
            await store.UpdateAsync(
                seen.Id,
                stored => (stored.TargetId, stored.FileName) == (seen.TargetId, seen.FileName) ? AsFound(stored) : stored,
                cancellationToken
            );
        }

        return [.. backups.Select(AsFound)];

        Backup AsFound(Backup backup) => ids.Contains(backup.Id) ? backup.WithoutFile(now) : backup.WithFile();
    }

    private static async Task<IReadOnlyList<Backup>> FindMissingAsync(
        TimeLimitedFolder folder,
        IReadOnlyList<Backup> backups,
        CancellationToken cancellationToken
    )
    {
        List<Backup> missing = [];
        foreach (var backup in backups)
        {
            if (await folder.FindSizeAsync(backup.FileName, cancellationToken) != backup.Size)
            {
                missing.Add(backup);
            }
        }

        return missing;
    }
}
