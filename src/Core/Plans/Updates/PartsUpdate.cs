using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Packages;

namespace ClusterPanel.Core.Plans;

/// <summary>What a package updates beside Kubernetes.</summary>
/// <param name="Nodes">The nodes whose runtime changes, or may change.</param>
/// <param name="AddOns">The package's add-ons that replace running ones.</param>
/// <param name="AllowsDowngrade">True if the package's parts also replace newer ones.</param>
/// <param name="Notice">What changes and what stays, for the plan.</param>
public sealed record PartsUpdate(IReadOnlyList<ClusterMember> Nodes, IReadOnlyList<AddOn> AddOns, bool AllowsDowngrade, Message? Notice)
{
    /// <summary>The cluster after the update.</summary>
    internal ClusterSpec In(ClusterSpec spec) =>
        AddOns.Count == 0 ? spec : spec with { AddOns = [.. AddOns.UnionBy(spec.AddOns ?? [], a => a.Name)] };
}
