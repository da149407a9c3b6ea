using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Packages;

namespace ClusterPanel.Core.Changes;

internal static class ClusterPackages
{
    /// <summary>The packages of any version that fit the cluster's runtime and hosts. Newest first, as the store lists them.</summary>
    public static async Task<IReadOnlyList<OfflinePackage>> ListFittingAsync(
        this IPackageStore packages,
        ClusterSpec spec,
        IHostStore hosts,
        CancellationToken cancellationToken
    )
    {
        var architecture = spec.ArchitectureIn(await hosts.ListAsync(cancellationToken));
        return
        [
            .. (await packages.ListAsync(cancellationToken)).Where(p =>
                p.Manifest.IsSimulator == spec.IsSimulator
                && p.Manifest.Runtime == spec.Runtime
                && (architecture is null || p.Manifest.Architecture == architecture)
            ),
        ];
    }

    /// <summary>The packages of the cluster's version, the cluster's own package first.</summary>
    public static IEnumerable<OfflinePackage> OfVersionOf(this IEnumerable<OfflinePackage> fitting, ClusterSpec spec) =>
        fitting.Where(p => p.Manifest.Version == spec.Version).OrderBy(p => p.Id != spec.PackageId);
}
