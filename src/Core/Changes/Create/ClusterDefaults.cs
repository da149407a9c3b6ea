using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Packages;
using ClusterPanel.Core.PodNetworks;

namespace ClusterPanel.Core.Changes;

/// <summary>What a new cluster gets unless its owner chooses otherwise, in the wizard, <c>init</c>, a cluster file and the API.</summary>
/// <param name="Settings">The settings without hardening.</param>
/// <param name="Hardening">The level, which applies after the owner's flags are known, because it gives way to them.</param>
public sealed record ClusterDefaults(ClusterSettings Settings, HardeningLevel Hardening)
{
    /// <summary>The defaults for a request's hosts and pod network.</summary>
    /// <param name="package">The request's package, or null if it has yet to be built.</param>
    public static ClusterDefaults For(ClusterRequest request, OfflinePackage? package) =>
        For(package, request.CniManifest, request.MasterHostIds.Count, request.WorkerHostIds.Count);

    /// <summary>The defaults for so many nodes, whose hosts the panel need not have yet.</summary>
    public static ClusterDefaults For(OfflinePackage? package, string? cniManifest, int masters, int workers)
    {
        var settings = new ClusterSettings
        {
            PodSubnet = PodNetworkRules.PodSubnet(package?.Manifest, cniManifest),
            // Such a cluster is complete, and would have no node for its owner's pods.
            WorkloadsOnMasters = masters is 1 or 3 && workers == 0,
        };

        // The simulator has nothing to harden.
        return new(settings, package?.Manifest.IsSimulator == true ? HardeningLevel.None : HardeningLevel.Standard);
    }
}
