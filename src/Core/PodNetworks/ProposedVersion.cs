using ClusterPanel.Core.Builds;
using ClusterPanel.Core.Kubernetes;

namespace ClusterPanel.Core.PodNetworks;

/// <summary>The version of Kubernetes that a form for a new package begins with.</summary>
public static class ProposedVersion
{
    /// <summary>The newest supported minor version that the builder's line of a pod network is tested with, or else the newest.</summary>
    /// <param name="network">A name such as <c>calico</c>.</param>
    public static string For(string? network, TimeProvider time)
    {
        var minors = KubernetesReleases.Supported(time).Select(release => release.Minor).ToList();
        return $"1.{minors.FirstOrDefault(IsTested, minors[0])}";

        bool IsTested(int minor) =>
            PartLine.For(minor).GetValueOrDefault(network ?? "") is { } line
            && NetworkSupport.Of(line)?.IsTestedOn(new(1, minor, 0)) == true;
    }
}
