using ClusterPanel.Core.Backups;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Packages;

namespace ClusterPanel.Core.Monitoring;

/// <summary>
/// Finds out whether the panel still has the files that a cluster will need: its package, the archives of its images, and its backups.
/// It contacts no host and no target.
/// </summary>
public sealed class NeededFiles(IPackageStore packages, IHostStore hosts, IImageStore images, BackupFiles backups)
{
    private const int MaxNamed = 5;

    /// <summary>A finding for each kind of file that is missing.</summary>
    public async Task<IReadOnlyList<HealthFinding>> FindMissingAsync(Cluster cluster, CancellationToken cancellationToken)
    {
        HealthFinding?[] findings =
        [
            await JudgePackageAsync(cluster.Spec, cancellationToken),
            JudgeImages(cluster.Spec),
            JudgeBackups(await backups.ListAsync(cluster.Id, cancellationToken)),
        ];
        return [.. findings.OfType<HealthFinding>()];
    }

    // Older files often go on purpose, for example by a bucket's lifecycle rule. That must not keep a cluster Degraded.
    private static HealthFinding? JudgeBackups(IReadOnlyList<Backup> newestFirst)
    {
        const string Key = "files/backups";
        if (newestFirst.FirstOrDefault(b => b.Missing is not null || b.VerifiedAt is not null) is { Missing: not null } newest)
        {
            return new(Key, HealthLevel.Degraded, NeededFileMessages.NewestBackupMissing(newest.FileName)) { Remedy = Remedy.Backups };
        }

        return newestFirst.Where(b => b.Missing is not null).ToList() is [var first, ..] older
            ? new(Key, HealthLevel.Healthy, NeededFileMessages.OlderBackupsMissing(older.Count, first.FileName)) { Remedy = Remedy.Backups }
            : null;
    }

    private async Task<HealthFinding?> JudgePackageAsync(ClusterSpec spec, CancellationToken cancellationToken)
    {
        if (spec.Adopted is not null)
        {
            return null;
        }

        var text = await packages.FindNeededAsync(spec, hosts, cancellationToken) switch
        {
            null => NeededFileMessages.NoPackage(spec.Version.ToString()),
            { Obstacle: { } obstacle } => NeededFileMessages.PackageUnusable(obstacle),
            _ => null,
        };

        // A cluster that was taken over has never had a package, so it has lost nothing.
        var level = spec.PackageId == Guid.Empty ? HealthLevel.Healthy : HealthLevel.Degraded;
        return text is null ? null : new("files/package", level, text) { Remedy = Remedy.Packages };
    }

    private HealthFinding? JudgeImages(ClusterSpec spec) =>
        (spec.Images ?? []).Where(i => images.PathOf(i) is null).Select(i => i.Name).Take(MaxNamed).ToList() is [_, ..] lost
            ? new("files/images", HealthLevel.Degraded, NeededFileMessages.ArchivesMissing(lost)) { Remedy = Remedy.Images }
            : null;
}
