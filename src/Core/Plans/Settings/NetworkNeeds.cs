using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Packages;

namespace ClusterPanel.Core.Plans;

/// <summary>What a running cluster needs for other metrics or other addresses of LoadBalancer Services.</summary>
/// <param name="Firewalled">The nodes whose firewall gets other rules.</param>
/// <param name="WithMetalLb">The package from which MetalLB is installed, or null.</param>
public sealed record NetworkNeeds(IReadOnlyList<ClusterMember> Firewalled, OfflinePackage? WithMetalLb)
{
    public static NetworkNeeds None { get; } = new([], null);

    internal IReadOnlyList<AddOn> AddOns => [.. WithMetalLb?.Manifest.AddOns.Where(a => a.Name == AddOn.MetalLb) ?? []];

    /// <summary>The spec with the add-on that is installed.</summary>
    public ClusterSpec In(ClusterSpec spec) =>
        WithMetalLb is null ? spec : spec with { PackageId = WithMetalLb.Id, AddOns = [.. AddOns.UnionBy(spec.AddOns ?? [], a => a.Name)] };
}
