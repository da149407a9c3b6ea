using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Networking;
using ClusterPanel.Core.Packages;

namespace ClusterPanel.Core.Steps;

/// <summary>What a cluster needs for the add-on that serves <see cref="ClusterSettings.LoadBalancerIps"/> in layer 2 mode.</summary>
internal static class MetalLb
{
    /// <summary>On these ports, its speakers notice that a node has failed.</summary>
    public static IReadOnlyList<string> Ports { get; } = ["7946/tcp", "7946/udp"];

    public static bool IsIn(ClusterSpec spec) => spec.AddOns?.Any(a => a.Name == AddOn.MetalLb) == true;

    /// <summary>Masters without workloads have a label with which MetalLB announces no address from them.</summary>
    public static IEnumerable<ClusterMember> Announcers(ClusterSpec spec) => spec.WorkloadsOnMasters ? spec.Members : spec.Workers;

    public static bool RangesDiffer(ClusterSettings before, ClusterSettings after) =>
        !(before.LoadBalancerIps ?? []).SequenceEqual(after.LoadBalancerIps ?? []);

    /// <summary>The ranges as the panel's pool has them.</summary>
    public static IEnumerable<string> Pool(ClusterSettings settings) =>
        Ipv4Range.ParseAll(settings.LoadBalancerIps).Select(r => r.ToString());
}
