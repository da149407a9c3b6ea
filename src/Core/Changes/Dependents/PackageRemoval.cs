using ClusterPanel.Core.Access;
using ClusterPanel.Core.Backups;
using ClusterPanel.Core.Builds;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Packages;

namespace ClusterPanel.Core.Changes;

/// <summary>Removes packages that nothing needs. A site without the internet may have no other copy.</summary>
public sealed class PackageRemoval(
    IAccess access,
    IPackageStore packages,
    IPackageFolders folders,
    IPackagePieces pieces,
    IClusterStore clusters,
    IHostStore hosts,
    IBuilds builds,
    BackupFiles backups
)
{
    /// <summary>The clusters, builds and backups that need a package. Deployments that need it are found only by its removal.</summary>
    public async Task<Dependents> FindDependentsAsync(Guid id, CancellationToken cancellationToken)
    {
        await access.RequireAsync(Role.Operator, cancellationToken);
        var all = await packages.ListAsync(cancellationToken);
        if (all.FirstOrDefault(p => p.Id == id) is not { } package)
        {
            return Dependents.None;
        }

        var version = package.Manifest.Version;
        var others = all.Where(p => p.Id != id && p.Obstacle is null && IsOfSameKind(p.Manifest, package.Manifest)).ToList();

        // Another package of the same version can have another pod network, or lack an add-on.
        var isReplaceable = others.Exists(p => package.Obstacle is not null || !package.Manifest.Images.Except(p.Manifest.Images).Any());
        var users = isReplaceable ? [] : await FindClustersAsync(package, cancellationToken);
        var based = builds.List().Where(b => !b.HasEnded && b.BasedOn == id).ToList();
        var restorable = (await backups.ListAsync(null, cancellationToken)).Where(b => b.Version == version && b.Missing is null).ToList();
        return new(
            ChangesMessages.Together(
                users.Count > 0 ? DependentsMessages.PackageOfClusters(users, version.ToString()) : null,
                based.Count > 0 ? DependentsMessages.PackageOfBuilds(based.Select(b => b.Title)) : null
            ),
            others.Count == 0 && restorable.Count > 0 ? BackupChangeMessages.PackageNeeded(restorable.Owners(), version.ToString()) : null
        );
    }

    /// <summary>Removes a package from the panel. Deletes its file only if the panel has received or built it.</summary>
    /// <param name="force">True to remove it although backups need it.</param>
    /// <exception cref="ConflictException">A cluster, a deployment, a build or a backup needs the package.</exception>
    public async Task RemoveAsync(Guid id, bool force, CancellationToken cancellationToken)
    {
        var actor = await access.RequireAsync(Role.Operator, cancellationToken);
        if (await packages.FindAsync(id, cancellationToken) is { } package)
        {
            (await FindDependentsAsync(id, cancellationToken)).ThrowIfAny(force);
            var entry = actor.Did("package.forget", PackageMessages.AuditedPackage(package.FileName), package.Path);
            await packages.DeleteAsync(id, entry, cancellationToken);
            folders.DeleteOwn(package.Path);
            pieces.Delete(package);
        }
    }

    private static bool IsOfSameKind(PackageManifest one, PackageManifest other) =>
        (one.Version, one.Architecture, one.Runtime, one.IsSimulator)
        == (other.Version, other.Architecture, other.Runtime, other.IsSimulator);

    private async Task<List<string>> FindClustersAsync(OfflinePackage package, CancellationToken cancellationToken)
    {
        List<string> names = [];
        var running = (await clusters.ListAsync(cancellationToken)).Where(c => c is { Status: ClusterStatus.Ready, Spec.Adopted: null });
        foreach (var cluster in running)
        {
            // After a change of the runtime, a cluster's own package is that of its next version.
            var isNext = cluster.Spec.PackageId == package.Id && package.Manifest.Version > cluster.Spec.Version;
            if (isNext || (await packages.FindNeededAsync(cluster.Spec, hosts, cancellationToken))?.Id == package.Id)
            {
                names.Add(cluster.Name);
            }
        }

        return names;
    }
}
