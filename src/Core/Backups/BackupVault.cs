using System.Globalization;
using System.IO.Pipelines;
using System.Security.Cryptography;
using ClusterPanel.Core.Access;

namespace ClusterPanel.Core.Backups;

/// <summary>
/// Writes backups to their targets and reads them back, compressed and encrypted. Nothing touches the panel's disk on its way. Every method
/// throws a <see cref="ConflictException"/> with the reason if a target fails or a file is damaged.
/// </summary>
public sealed class BackupVault(IBackupStore store, IBackupFolders folders, TimeProvider time)
{
    // Lets encryption go on while a target receives a part.
    private const int Buffered = 8 << 20;

    // With the default of 4 KiB, the pipe would need more arrays than the shared pool keeps.
    private const int Segment = 256 << 10;

    /// <summary>The backup with this ID, or null unless its file is complete.</summary>
    public async Task<Backup?> FindAsync(Guid id, CancellationToken cancellationToken) =>
        await store.OpenAsync(id, cancellationToken) is { Backup: { Size: not null } backup } ? backup : null;

    /// <summary>Writes a backup to the target of its schedule, and removes what an interrupted attempt has left.</summary>
    /// <param name="backup">The backup. This method chooses its target and its file's name.</param>
    /// <param name="extension">The format of what <paramref name="write"/> writes.</param>
    /// <param name="write">Writes the content. It may block.</param>
    public async Task<Backup> SaveAsync(Backup backup, string extension, Func<Stream, Task> write, CancellationToken cancellationToken)
    {
        var key = await store.EnsureRecoveryKeyAsync(cancellationToken);
        var target = (await store.GetScheduleAsync(backup.ClusterId, cancellationToken)).TargetId;
        using var folder = await OpenFolderAsync(target, cancellationToken);
        if (await store.OpenAsync(backup.Id, cancellationToken) is { Backup: var earlier } && earlier.TargetId == target)
        {
            await folder.DeleteAsync(earlier.FileName, cancellationToken);
        }

        var id = backup.Id.ToString("N")[..6];
        var name = string.Create(CultureInfo.InvariantCulture, $"{backup.Name}-{backup.TakenAt.UtcDateTime:yyyyMMdd-HHmmss}-{id}");
        backup = backup with { TargetId = target, FileName = $"{name}.{extension}.gz.gpg", AddedAt = time.GetUtcNow() };

        // The record comes first, so that retention finds the remains of a panel that is killed now.
        await store.SaveAsync(backup, key, null, cancellationToken);
        var pipe = new Pipe(
            new(
                pauseWriterThreshold: Buffered,
                resumeWriterThreshold: Buffered / 2,
                minimumSegmentSize: Segment,
                useSynchronizationContext: false
            )
        );
        var writing = Task.Run(() => EncryptAsync(pipe.Writer, key, write), CancellationToken.None);
        try
        {
            backup = backup with
            {
                Size = await folder.WriteAsync(backup.FileName, pipe.Reader.AsStream(leaveOpen: true), cancellationToken),
            };
        }
        finally
        {
            await pipe.Reader.CompleteAsync(new OperationCanceledException());
            await writing;
        }

        await store.SaveAsync(backup, key, null, cancellationToken);
        return backup;
    }

    /// <summary>Reads the whole of a stored backup. Only when this method returns, is it known that what was read is genuine.</summary>
    /// <param name="id">ID of the backup.</param>
    /// <param name="read">Reads the content, or a part of it. It may block.</param>
    public async Task<T> ReadAsync<T>(Guid id, Func<Stream, Task<T>> read, CancellationToken cancellationToken)
    {
        var (backup, key) = await RequireAsync(id, cancellationToken);
        return await DecryptAsync(backup, key, read, cancellationToken);
    }

    /// <summary>Records that a backup was read back and restored.</summary>
    public async Task MarkVerifiedAsync(Guid id, IReadOnlyDictionary<string, int> objects, CancellationToken cancellationToken)
    {
        var (backup, key) = await RequireAsync(id, cancellationToken);
        await store.SaveAsync(backup with { VerifiedAt = time.GetUtcNow(), Objects = objects }, key, null, cancellationToken);
    }

    /// <summary>Deletes the file, and then the record.</summary>
    public async Task DeleteAsync(Backup backup, Actor actor, CancellationToken cancellationToken)
    {
        using var folder = await OpenFolderAsync(backup.TargetId, cancellationToken);
        await folder.DeleteAsync(backup.FileName, cancellationToken);
        var before = backup.Missing is null ? null : BackupMessages.AuditedWithoutFile;
        await store.DeleteAsync(backup.Id, actor.Did("backup.delete", BackupMessages.Audited(backup.FileName), before), cancellationToken);
    }

    /// <inheritdoc cref="ReadAsync"/>
    internal async Task<BackupArchive> ReadArchiveAsync(Guid id, Func<Stream, long, Task>? snapshot, CancellationToken cancellationToken)
    {
        var (backup, key) = await RequireAsync(id, cancellationToken);
        var name = backup.FileName;
        var archive = await DecryptAsync(backup, key, content => BackupArchive.ReadAsync(content, name, snapshot), cancellationToken);
        return archive.Manifest.Id == id ? archive : throw new ConflictException(BackupMessages.FileReplaced(name));
    }

    /// <summary>Writes a small file to a target, reads it back and deletes it.</summary>
    internal async Task TestAsync(Guid targetId, CancellationToken cancellationToken)
    {
        var name = $"clusterpanel-test-{Guid.NewGuid():N}";
        var sent = RandomNumberGenerator.GetBytes(64 * 1024);
        using var folder = await OpenFolderAsync(targetId, cancellationToken);
        await folder.WriteAsync(name, new MemoryStream(sent), cancellationToken);
        var received = new byte[sent.Length + 1];
        try
        {
            await using var file = await folder.OpenAsync(name, cancellationToken);
            var count = await file.ReadAtLeastAsync(received, received.Length, throwOnEndOfStream: false, cancellationToken);
            if (!received.Take(count).SequenceEqual(sent))
            {
                throw new ConflictException(BackupMessages.TargetChangesFiles);
            }
        }
        finally
        {
            await folder.DeleteAsync(name, CancellationToken.None);
        }
    }

    internal async Task<TimeLimitedFolder> OpenFolderAsync(Guid targetId, CancellationToken cancellationToken)
    {
        var (target, secrets) =
            targetId == BackupTarget.Disk.Id
                ? (BackupTarget.Disk, new TargetSecrets())
                : await store.OpenTargetAsync(targetId, cancellationToken) ?? throw new ConflictException(BackupMessages.TargetMissing);
        return new(target, secrets, folders.Open(target, secrets), time);
    }

    private async Task<T> DecryptAsync<T>(Backup backup, string key, Func<Stream, Task<T>> read, CancellationToken cancellationToken)
    {
        using var folder = await OpenFolderAsync(backup.TargetId, cancellationToken);
        await using var file = await folder.OpenAsync(backup.FileName, cancellationToken);
        return await BackupCipher.DecryptAsync(file, key, backup.FileName, read);
    }

    private async Task<(Backup Backup, string Key)> RequireAsync(Guid id, CancellationToken cancellationToken) =>
        await store.OpenAsync(id, cancellationToken) ?? throw new ConflictException(BackupMessages.BackupMissing);

    // An error reaches the target as that of a read, so that it keeps no file.
    private static async Task EncryptAsync(PipeWriter pipe, string key, Func<Stream, Task> write)
    {
        try
        {
            await BackupCipher.EncryptAsync(pipe.AsStream(leaveOpen: true), key, write);
            await pipe.CompleteAsync();
        }
        catch (Exception e)
        {
            await pipe.CompleteAsync(e);
        }
    }
}
