using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Packages;
using ClusterPanel.Core.PodNetworks;
using ClusterPanel.Core.Runtime;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Preflight;

/// <summary>A host and the request for which it is checked.</summary>
/// <param name="Facts">The current facts of the host.</param>
/// <param name="Role">The future role of the host.</param>
/// <param name="Package">The package to install.</param>
/// <param name="Request">The request for the cluster.</param>
/// <param name="Others">The other hosts of the request. Their facts can be unknown.</param>
public sealed record PreflightSubject(
    Host Host,
    HostFacts Facts,
    NodeRole Role,
    OfflinePackage Package,
    ClusterRequest Request,
    IReadOnlyList<Host> Others
)
{
    /// <summary>The time that a master's disk takes to store a small write. Null if it was not measured.</summary>
    public TimeSpan? EtcdDiskSync { get; init; }

    /// <summary>What a master lacks of the paths that the user's own kubeadm configuration mounts.</summary>
    public IReadOnlyList<string> MissingPaths { get; init; } = [];

    /// <summary>Why the host cannot get the cluster's registries, or null.</summary>
    internal RegistryConflict? Registries { get; init; }

    /// <summary>What the host has at the cluster's data directory. Null if the cluster has none.</summary>
    internal DataDisk? DataDisk { get; init; }

    /// <summary>What the host sees of the addresses that it is to share.</summary>
    internal IReadOnlyList<(SharedIp Ip, FloatingIpUse Use)> SharedIps { get; init; } = [];

    /// <summary>How the host's network suits the cluster.</summary>
    public NetworkReading Network { get; init; } = new();

    /// <summary>The network readings of all hosts, by their names in the inventory. Empty until all hosts have responded.</summary>
    public IReadOnlyDictionary<string, NetworkReading> Networks { get; init; } = new Dictionary<string, NetworkReading>();

    /// <summary>The processes on the ports that the host's role needs.</summary>
    internal IReadOnlyList<PortListener> Listeners { get; init; } = [];

    /// <summary>Host IDs of the members that respond neither to this host nor to the panel.</summary>
    public IReadOnlyList<Guid> DownMembers { get; init; } = [];

    /// <summary>Parses the package's manifest of the cluster's pod network. Null if there is none.</summary>
    internal PodNetworkManifest? PodNetwork() =>
        PodNetworkRules.Choose(Package.Manifest, Request.CniManifest ?? Request.Existing?.CniManifest) is { } path
            ? PodNetworkManifest.Of(Package.Manifest, path)
            : null;
}
