using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Packages;

namespace ClusterPanel.Core.Clusters;

/// <summary>Hosts that form a new cluster or join an existing one. <see cref="ClusterSpec"/> is the planned result.</summary>
/// <param name="existing">The cluster that they join, or null for a new one.</param>
public sealed class ClusterRequest(ClusterSpec? existing = null)
{
    /// <summary>The cluster that the hosts join, or null for a new one.</summary>
    public ClusterSpec? Existing { get; } = existing;

    /// <summary>The settings of the cluster.</summary>
    public ClusterSettings Settings { get; set; } = existing ?? new ClusterSettings();

    /// <summary>ID of the cluster. A new one gets it here, so that the previewed plan and the started plan are equal.</summary>
    public Guid ClusterId { get; init; } = Guid.NewGuid();

    /// <summary>Name of the new cluster.</summary>
    public string Name { get; set; } = "";

    /// <summary>ID of the package to install.</summary>
    public Guid? PackageId { get; set; }

    /// <summary>Names of the package's add-ons to apply beside the default ones.</summary>
    public IReadOnlyList<string> AddOns { get; set; } = [];

    /// <summary>Those of the <see cref="AddOn.Defaults"/> that the new cluster does not get.</summary>
    public IReadOnlyList<string> WithoutAddOns { get; set; } = [];

    /// <summary>The chosen add-ons, and the default ones that a package has.</summary>
    public IReadOnlyList<string> AddOnsFrom(PackageManifest package) =>
        [.. AddOns.Union(AddOn.Defaults.Except(WithoutAddOns).Intersect(package.AddOns.Select(a => a.Name)))];

    /// <summary>Asks for exactly these add-ons of a package.</summary>
    public void ChooseAddOns(PackageManifest package, IReadOnlyList<string> names)
    {
        AddOns = [.. names.Except(AddOn.Defaults)];
        WithoutAddOns = [.. AddOn.Defaults.Intersect(package.AddOns.Select(a => a.Name)).Except(names)];
    }

    /// <summary>Names of uploaded images for every node.</summary>
    public IReadOnlyList<string> Images { get; set; } = [];

    /// <summary>Hosts that become masters, in the order in which they join.</summary>
    public List<Guid> MasterHostIds { get; set; } = [];

    /// <summary>Hosts that become workers.</summary>
    public List<Guid> WorkerHostIds { get; set; } = [];

    /// <summary>The members that the cluster already has. Empty for a new one.</summary>
    public IReadOnlyList<ClusterMember> Members => Existing?.Members ?? [];

    /// <summary>A member that the new host replaces, if it is powered off or reinstalled. Preflight does not try its ports.</summary>
    public Guid? PoweredOffHostId { get; set; }

    /// <summary>The future role of a host.</summary>
    /// <param name="hostId">One of <see cref="MasterHostIds"/> or <see cref="WorkerHostIds"/>.</param>
    public NodeRole RoleOf(Guid hostId) => MasterHostIds.Contains(hostId) ? NodeRole.ControlPlane : NodeRole.Worker;

    /// <summary>
    /// The addresses that other nodes use, by host ID, if the user has chosen them. Otherwise <see cref="ClusterMember.AddressOf"/> selects
    /// them.
    /// </summary>
    public Dictionary<Guid, string> Addresses { get; set; } = [];

    /// <summary>The labels and taints of the new nodes, by host ID, as <see cref="NodeLabels"/> reads them.</summary>
    public Dictionary<Guid, string> Labels { get; set; } = [];

    /// <summary>
    /// Path of the CNI manifest in the package, or <see cref="ClusterSpec.OwnNetwork"/>. Null selects the package's only manifest.
    /// </summary>
    public string? CniManifest { get; set; }

    /// <summary>Warnings of the preflight checks that the user has accepted. The deployment keeps them.</summary>
    public IReadOnlyList<Message> AcceptedWarnings { get; set; } = [];
}
