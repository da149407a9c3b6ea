using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Runtime;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Preflight;

/// <summary>What the panel has read from a host for the checks.</summary>
/// <param name="Host">The host with its current facts, or with the error.</param>
internal sealed record PreflightReading(Host Host)
{
    /// <summary>The time that a master's disk takes to store a write (<see cref="EtcdDiskScript"/>), or null.</summary>
    public TimeSpan? EtcdDiskSync { get; init; }

    /// <summary>What a master lacks of the paths that the user's own kubeadm configuration mounts.</summary>
    public IReadOnlyList<string> MissingPaths { get; init; } = [];

    /// <summary>Why the host cannot get the cluster's registries, or null.</summary>
    public RegistryConflict? Registries { get; init; }

    /// <summary>What the host has at the cluster's data directory. Null if the cluster has none.</summary>
    public DataDisk? DataDisk { get; init; }

    /// <summary>What the host sees of the addresses that it is to share.</summary>
    public IReadOnlyList<(SharedIp Ip, FloatingIpUse Use)> SharedIps { get; init; } = [];

    /// <summary>How the host's network suits the cluster.</summary>
    public NetworkReading Network { get; init; } = new();

    /// <summary>The processes on the ports that the host's role needs.</summary>
    public IReadOnlyList<PortListener> Listeners { get; init; } = [];

    /// <summary>Host IDs of the members that respond neither to this host nor to the panel.</summary>
    public IReadOnlyList<Guid> DownMembers { get; init; } = [];
}
