using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Packages;

namespace ClusterPanel.Core.Clusters;

/// <summary>Chooses the package from which a running cluster gets new nodes.</summary>
internal static class PackageChoice
{
    /// <summary>
    /// A package of the version that the cluster runs, if possible the one it was created from. Null if none is registered.
    /// </summary>
    public static async Task<OfflinePackage?> ChooseAsync(
        this IPackageStore packages,
        ClusterSpec spec,
        IHostStore hosts,
        CancellationToken cancellationToken
    )
    {
        var own = await packages.FindAsync(spec.PackageId, cancellationToken) is { } found && Matches(found) ? found : null;
        if (own is { Obstacle: null })
        {
            return own;
        }

        // If its file was replaced, the new content can be registered as another package. After an upgrade that is incomplete, or one
        // without the panel, the cluster was created from a package of another version.
        var matching = (await packages.ListAsync(cancellationToken)).Where(Matches).ToList();
        var architecture = own?.Manifest.Architecture ?? spec.ArchitectureIn(await hosts.ListAsync(cancellationToken));
        return matching.Find(p => p.Obstacle is null && p.Manifest.Architecture == architecture && p.Manifest.Runtime == spec.Runtime)
            ?? own
            ?? matching.Find(p => p.Obstacle is null && p.Manifest.Architecture == architecture)
            ?? matching.FirstOrDefault();

        bool Matches(OfflinePackage package) =>
            package.Manifest.Version == spec.Version && package.Manifest.IsSimulator == spec.IsSimulator;
    }

    /// <summary>The chosen package, or null if it is for another architecture than the cluster's hosts have.</summary>
    public static async Task<OfflinePackage?> FindNeededAsync(
        this IPackageStore packages,
        ClusterSpec spec,
        IHostStore hosts,
        CancellationToken cancellationToken
    )
    {
        var package = await packages.ChooseAsync(spec, hosts, cancellationToken);
        if (package is null || package.Id == spec.PackageId)
        {
            return package;
        }

        var architecture = spec.ArchitectureIn(await hosts.ListAsync(cancellationToken));
        return architecture is null || architecture == package.Manifest.Architecture ? package : null;
    }
}
