using ClusterPanel.Core.Access;
using ClusterPanel.Core.Backups;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Changes;

/// <summary>The places for backups. Only Administrators change them.</summary>
public sealed class BackupTargetService(
    IAccess access,
    BackupVault vault,
    BackupFiles files,
    IBackupStore store,
    IBackupFolders folders,
    IClusterStore clusters,
    IPrivateKeys keys
)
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

    /// <summary>Replaces a target, if the panel still finds its backups afterwards.</summary>
    /// <exception cref="InvalidInputException">A field is invalid, or a secret must be entered again.</exception>
    /// <exception cref="ConflictException">The name is taken, or the change would cut off backups.</exception>
    /// <exception cref="NotFoundException">The target does not exist.</exception>
    public async Task ChangeAsync(BackupTarget target, TargetSecrets secrets, CancellationToken cancellationToken)
    {
        var actor = await access.RequireAsync(Role.Administrator, cancellationToken);
        var stored = await store.OpenTargetAsync(target.Id, cancellationToken) ?? throw new NotFoundException(BackupMessages.TargetMissing);
        secrets = TargetRules.Check(target, secrets, stored, keys);
        var isOnlyRenamed = (target with { Name = stored.Target.Name }, secrets) == stored;
        var backups = isOnlyRenamed ? [] : await files.ListOnAsync(target.Id, cancellationToken);
        var missing = await FindMissingAsync(target, secrets, backups, cancellationToken);

        // In the same place, a missing file is not this change's doing, and must not prevent the entry of a new password.
        if (target.Place != stored.Target.Place && missing.Where(b => b.Missing is null).ToList() is [var first, ..] lost)
        {
            throw new ConflictException(DependentsMessages.TargetCutsOff(lost.Owners(), lost.Count, first.FileName, target.Place));
        }

        var entry = actor.Did("backup-target.change", Audited(target), stored.Target.Place, target.Place);
        await store.SaveTargetAsync(target, secrets, entry, cancellationToken);
        await files.RecordAsync(backups, missing, cancellationToken);
    }

    /// <summary>The clusters whose backups are on a target. Schedules that use it are found only by its deletion.</summary>
    public async Task<Dependents> FindDependentsAsync(BackupTarget target, CancellationToken cancellationToken)
    {
        await access.RequireAsync(Role.Administrator, cancellationToken);
        var all = await files.ListAsync(null, cancellationToken);
        var held = all.Where(b => b.TargetId == target.Id && b.Missing is null).ToList();
        var without = LastBackups.LeftWithout(await clusters.ListAsync(cancellationToken), all, b => b.TargetId == target.Id);
        return new(
            without.Count > 0 ? DependentsMessages.TargetHasLastBackups(target.Name, without) : null,
            held.Count > 0 ? DependentsMessages.TargetHasBackups(target.Name, held.Owners()) : null
        );
    }

    /// <summary>Forgets a target and the backups on it. Their files stay.</summary>
    /// <param name="force">True to forget it although it has backups. The target's server may be gone for good.</param>
    /// <exception cref="ConflictException">A schedule uses it, or it has backups.</exception>
    public async Task DeleteAsync(Guid id, bool force, CancellationToken cancellationToken)
    {
        var actor = await access.RequireAsync(Role.Administrator, cancellationToken);
        if (await store.OpenTargetAsync(id, cancellationToken) is { Target: var target })
        {
            (await FindDependentsAsync(target, cancellationToken)).ThrowIfAny(force);
            await store.DeleteTargetAsync(target, actor.Did("backup-target.delete", Audited(target), target.Place), cancellationToken);
        }
    }

    /// <summary>Writes a small file, reads it back and deletes it. Then looks for the files of the target's backups.</summary>
    /// <exception cref="ConflictException">The target has failed.</exception>
    public async Task TestAsync(Guid id, CancellationToken cancellationToken)
    {
        await access.RequireAsync(Role.Operator, cancellationToken);
        await vault.TestAsync(id, cancellationToken);
        await files.CheckAsync(await files.ListOnAsync(id, cancellationToken), cancellationToken);
    }

    /// <inheritdoc cref="IBackupFolders.ReadHostKeyAsync"/>
    /// <exception cref="InvalidInputException">The server's name or port is invalid.</exception>
    public async Task<string> ReadHostKeyAsync(string host, int port, CancellationToken cancellationToken)
    {
        await access.RequireAsync(Role.Administrator, cancellationToken);
        InvalidInputException.ThrowIfAny([.. TargetRules.CheckServer(host, port)]);
        return await folders.ReadHostKeyAsync(host, port, cancellationToken);
    }

    private async Task<IReadOnlyList<Backup>> FindMissingAsync(
        BackupTarget target,
        TargetSecrets secrets,
        IReadOnlyList<Backup> backups,
        CancellationToken cancellationToken
    )
    {
        try
        {
            return await files.FindMissingAsync(target, secrets, backups, cancellationToken);
        }
        catch (ConflictException e)
        {
            throw new ConflictException(DependentsMessages.TargetUnreachable(backups.Owners(), e.Reason), e);
        }
    }

    private static Message Audited(BackupTarget target) => BackupMessages.AuditedTarget(target.Name);
}
