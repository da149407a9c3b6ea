using ClusterPanel.Core.Access;
using ClusterPanel.Core.Backups;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Changes;

/// <summary>The places for backups. Only Administrators change them.</summary>
public sealed class BackupTargetService(IAccess access, BackupVault vault, IBackupStore store, IBackupFolders folders, IPrivateKeys keys)
{
    /// <summary>All targets, the panel's disk first.</summary>
    public async Task<IReadOnlyList<BackupTarget>> ListAsync(CancellationToken cancellationToken)
    {
        await access.RequireAsync(Role.Viewer, cancellationToken);
        return [BackupTarget.Disk, .. await store.ListTargetsAsync(cancellationToken)];
    }

    /// <summary>Adds a target.</summary>
    /// <exception cref="InvalidInputException">A field is invalid.</exception>
    /// <exception cref="ConflictException">The name is taken.</exception>
    public async Task AddAsync(BackupTarget target, TargetSecrets secrets, CancellationToken cancellationToken)
    {
        var actor = await access.RequireAsync(Role.Administrator, cancellationToken);
        secrets = TargetRules.Check(target, secrets, null, keys);
        await store.SaveTargetAsync(
            target,
            secrets,
            actor.Did("backup-target.add", Audited(target), null, target.Place),
            cancellationToken
        );
    }

    /// <summary>Replaces a target. Its backups are then looked for in the new place.</summary>
    /// <exception cref="InvalidInputException">A field is invalid, or a secret must be entered again.</exception>
    /// <exception cref="ConflictException">The name is taken.</exception>
    /// <exception cref="NotFoundException">The target does not exist.</exception>
    public async Task ChangeAsync(BackupTarget target, TargetSecrets secrets, CancellationToken cancellationToken)
    {
        var actor = await access.RequireAsync(Role.Administrator, cancellationToken);
        var stored = await store.OpenTargetAsync(target.Id, cancellationToken) ?? throw new NotFoundException(BackupMessages.TargetMissing);
        secrets = TargetRules.Check(target, secrets, stored, keys);
        var entry = actor.Did("backup-target.change", Audited(target), stored.Target.Place, target.Place);
        await store.SaveTargetAsync(target, secrets, entry, cancellationToken);
    }

    /// <inheritdoc cref="IBackupStore.DeleteTargetAsync"/>
    public async Task DeleteAsync(Guid id, CancellationToken cancellationToken)
    {
        var actor = await access.RequireAsync(Role.Administrator, cancellationToken);
        if (await store.OpenTargetAsync(id, cancellationToken) is { Target: var target })
        {
            await store.DeleteTargetAsync(target, actor.Did("backup-target.delete", Audited(target), target.Place), cancellationToken);
        }
    }

    /// <summary>Writes a small file, reads it back and deletes it.</summary>
    /// <exception cref="ConflictException">The target has failed.</exception>
    public async Task TestAsync(Guid id, CancellationToken cancellationToken)
    {
        await access.RequireAsync(Role.Operator, cancellationToken);
        await vault.TestAsync(id, cancellationToken);
    }

    /// <inheritdoc cref="IBackupFolders.ReadHostKeyAsync"/>
    /// <exception cref="InvalidInputException">The server's name or port is invalid.</exception>
    public async Task<string> ReadHostKeyAsync(string host, int port, CancellationToken cancellationToken)
    {
        await access.RequireAsync(Role.Administrator, cancellationToken);
        InvalidInputException.ThrowIfAny([.. TargetRules.CheckServer(host, port)]);
        return await folders.ReadHostKeyAsync(host, port, cancellationToken);
    }

    private static Message Audited(BackupTarget target) => BackupMessages.AuditedTarget(target.Name);
}
