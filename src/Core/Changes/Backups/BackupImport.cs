using ClusterPanel.Core.Access;
using ClusterPanel.Core.Backups;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Pki;

namespace ClusterPanel.Core.Changes;

/// <summary>Makes a file one of the panel's backups. If the panel does not know its cluster, it adds that, but changes no host.</summary>
public sealed class BackupImport(
    IAccess access,
    BackupVault vault,
    IBackupStore store,
    IClusterStore clusters,
    ICredentialStore credentials,
    IHostStore hostStore,
    TimeProvider time
)
{
    /// <summary>Stores a file on the panel's disk, and imports it. Nothing stays if it is refused.</summary>
    /// <inheritdoc cref="ImportAsync" path="/exception"/>
    public async Task<Backup> UploadAsync(Stream file, string? recoveryKey, Guid? credentialId, CancellationToken cancellationToken)
    {
        await access.RequireAsync(Role.Administrator, cancellationToken);
        var key = Read(recoveryKey);
        var name = $"imported-{Guid.NewGuid():N}.tar.gz.gpg";
        using var folder = await vault.OpenFolderAsync(BackupTarget.Disk.Id, cancellationToken);
        await folder.WriteAsync(name, file, cancellationToken);
        try
        {
            return await ImportAsync(BackupTarget.Disk.Id, name, key, credentialId, cancellationToken);
        }
        catch
        {
            await folder.DeleteAsync(name, CancellationToken.None);
            throw;
        }
    }

    /// <summary>Imports a file that is on a target, after it has read all of it.</summary>
    /// <param name="file">Name of the file.</param>
    /// <param name="recoveryKey">Its key. A panel that has none uses it from now on.</param>
    /// <param name="credentialId">The login of those of its hosts that the panel must add, or null.</param>
    /// <exception cref="InvalidInputException">A field is invalid, or the credential is needed.</exception>
    /// <exception cref="ConflictException">The file cannot be read with this key, or its cluster collides with another.</exception>
    public async Task<Backup> ImportAsync(
        Guid targetId,
        string? file,
        string? recoveryKey,
        Guid? credentialId,
        CancellationToken cancellationToken
    )
    {
        var actor = await access.RequireAsync(Role.Administrator, cancellationToken);
        var key = Read(recoveryKey);
        if (file is null || !TargetRules.IsFileName(file))
        {
            throw new InvalidInputException("file", BackupMessages.FileNameInvalid);
        }

        using var folder = await vault.OpenFolderAsync(targetId, cancellationToken);
        await using var stored = await folder.OpenAsync(file, cancellationToken);
        await using var counted = new ReadingStream(stored.ReadAsync);
        var archive = await BackupCipher.DecryptAsync(counted, key, file, content => BackupArchive.ReadAsync(content, file, null));
        var (id, clusterId, takenAt, spec, _) = archive.Manifest;
        var known = await clusters.FindAsync(clusterId, cancellationToken);
        if (known is { Status: ClusterStatus.Removed })
        {
            throw new ConflictException(BackupChangeMessages.ClusterWasReset(known.Name));
        }

        if (known is null)
        {
            await AddClusterAsync(actor, archive, file, credentialId, cancellationToken);
        }

        if (await store.OpenRecoveryKeyAsync(cancellationToken) is null)
        {
            await store.SaveRecoveryKeyAsync(key, actor.Did("backup.key", BackupMessages.AuditedKey), cancellationToken);
        }

        // Another copy of a known backup takes its place in the list, but is not this panel's to delete.
        var listed = await vault.FindAsync(id, cancellationToken) ?? new(id, clusterId, spec.Name, BackupOrigin.Imported);
        var backup = listed.WithFile() with
        {
            Origin = (listed.TargetId, listed.FileName) == (targetId, file) ? listed.Origin : BackupOrigin.Imported,
            TargetId = targetId,
            FileName = file,
            TakenAt = takenAt,
            AddedAt = time.GetUtcNow(),
            Size = counted.Position,
            Version = spec.Version,
            ImageArchives = spec.Images?.Select(i => i.Piece).Distinct().ToList(),
        };
        await store.SaveAsync(backup, key, actor.Did("backup.import", BackupMessages.Audited(file)), cancellationToken);
        return backup;
    }

    private static string Read(string? key) =>
        RecoveryKey.Read(key) ?? throw new InvalidInputException("recoveryKey", BackupMessages.RecoveryKeyInvalid);

    private async Task AddClusterAsync(
        Actor actor,
        BackupArchive archive,
        string file,
        Guid? credentialId,
        CancellationToken cancellationToken
    )
    {
        var manifest = archive.Manifest;
        var name = archive.Manifest.Spec.Name;
        var kubeconfig = BackupCipher.Checked(file, () => AdminKubeconfig.Read(archive.OnMaster("/etc/kubernetes/admin.conf")!));
        var inventory = await hostStore.ListAsync(cancellationToken);
        var missing = manifest.Hosts.Where(h => manifest.Spec.Members.Any(m => m.HostId == h.Id) && h.FindIn(inventory) is null).ToList();
        if (missing.Count > 0)
        {
            if (credentialId is not { } credential || (await credentials.ListAsync(cancellationToken)).All(c => c.Id != credential))
            {
                throw new InvalidInputException("credential", BackupChangeMessages.CredentialNeeded(missing.Select(h => h.Name)));
            }

            // The recovery key vouches for the host keys, which somebody has approved in the earlier panel.
            var hosts = missing.Select(h => new Host
            {
                Id = h.Id,
                Name = inventory.Any(i => i.Name == h.Name) ? $"{name}-{h.Name}" : h.Name,
                Address = h.Address,
                Port = h.Port,
                User = h.User,
                CredentialId = credential,
                TrustedKey = h.Key,
                SeenKey = h.Key,
            });
            var entry = actor.Did(
                "host.add",
                BackupMessages.Audited(file),
                null,
                Message.Join(", ", missing.Select(h => (Message)h.Address))
            );
            await hostStore.AddAsync([.. hosts], entry, cancellationToken);
        }

        var now = time.GetUtcNow();
        var cluster = new Cluster
        {
            Id = manifest.ClusterId,
            Name = name,
            Spec = archive.WithSecrets(manifest.SpecIn(await hostStore.ListAsync(cancellationToken))),
            Status = ClusterStatus.Ready,
            CreatedAt = now,
            ReadyAt = now,
        };
        await clusters.AddAsync(
            cluster,
            kubeconfig,
            actor.Did("cluster.import", ChangesMessages.AuditedCluster(cluster)),
            cancellationToken
        );
    }
}
