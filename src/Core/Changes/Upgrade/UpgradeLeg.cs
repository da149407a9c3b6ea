using ClusterPanel.Core.Builds;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Packages;

namespace ClusterPanel.Core.Changes;

/// <summary>Consecutive minor versions on a cluster's way to the newest one, for which users have to do the same.</summary>
/// <param name="First">The first of them, such as 20 for 1.20.</param>
/// <param name="Last">The last of them.</param>
/// <param name="Runtime">The runtime of their packages. If it is not the cluster's, the change of the runtime comes first.</param>
/// <param name="IsRegistered">True if the panel has their packages.</param>
/// <param name="CanBeBuilt">True if it lacks them, but can build them.</param>
public sealed record UpgradeLeg(int First, int Last, RuntimeKind Runtime, bool IsRegistered, bool CanBeBuilt)
{
    // Sealos' packages have containerd from this version on.
    private const int FirstWithContainerd = 20;

    /// <summary>The whole way. A cluster keeps Docker as long as the next version's package has it.</summary>
    internal static IReadOnlyList<UpgradeLeg> Way(ClusterSpec spec, IReadOnlyList<PackageManifest> packages, int newest)
    {
        var legs = new List<UpgradeLeg>();
        var runtime = spec.Runtime;
        for (var minor = spec.Version.Minor + 1; minor <= newest; minor++)
        {
            var registered = packages.Where(p => p.Version.Minor == minor).Select(p => p.Runtime).ToHashSet();
            var keepsDocker = registered.Contains(RuntimeKind.Docker)
                ? new KubernetesVersion(1, minor, 0).Release.HasDockershim
                : registered.Count == 0 && minor < FirstWithContainerd;
            runtime = keepsDocker ? runtime : RuntimeKind.Containerd;
            var isRegistered = registered.Contains(runtime);
            var leg = new UpgradeLeg(minor, minor, runtime, isRegistered, !isRegistered && minor >= BuildOrder.OldestMinor);
            if (legs is [.., var last] && last with { First = minor, Last = minor } == leg)
            {
                legs[^1] = last with { Last = minor };
            }
            else
            {
                legs.Add(leg);
            }
        }

        return legs;
    }
}
