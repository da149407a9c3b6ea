using System.Net;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Kubernetes;

namespace ClusterPanel.Core.Steps;

/// <summary>An address that nodes share through <see cref="Keepalived"/>: that of the API, or that of the gateway.</summary>
/// <param name="Name">The name of its unit, files and steps.</param>
/// <param name="Field">The name of its setting in requests.</param>
/// <param name="FirstRouterId">The start of its router IDs. A master can have both addresses, and tutorials use lower numbers.</param>
internal sealed record SharedIp(string Name, string Field, int FirstRouterId)
{
    /// <summary>Each sharing node knows all others, so without a limit every new worker would change all workers.</summary>
    public const int MaxWorkers = 5;

    public static SharedIp Api { get; } = new("floating-ip", "floatingIp", 192);

    public static SharedIp Gateway { get; } = new("gateway-ip", "gatewayIp", 128);

    public static IReadOnlyList<SharedIp> All { get; } = [Api, Gateway];

    public string Unit => $"clusterpanel-{Name}.service";

    public Message Text => this == Api ? FloatingIpMessages.OfApi : FloatingIpMessages.OfGateway;

    public string? AddressIn(ClusterSettings settings) => this == Api ? settings.FloatingIp : settings.GatewayIp;

    public ClusterSpec With(ClusterSpec spec, string? address) =>
        this == Api ? spec with { FloatingIp = address } : spec with { GatewayIp = address };

    /// <summary>True if the cluster has the address, and nodes of this role can hold it.</summary>
    public bool Suits(ClusterSettings settings, NodeRole role) =>
        AddressIn(settings) is not null && (this == Api ? role == NodeRole.ControlPlane : Traefik.Suits(settings, role));

    /// <summary>The nodes that share the address. Empty if the cluster does not have it.</summary>
    public IReadOnlyList<ClusterMember> NodesIn(ClusterSpec spec) =>
        [.. spec.ControlPlane.Concat(spec.Workers.Take(MaxWorkers)).Where(m => Suits(spec, m.Role))];

    public bool IsSharedBy(ClusterSpec spec, ClusterMember node) => NodesIn(spec).Any(m => m.HostId == node.HostId);

    /// <summary>True if a host that is to join will share the address.</summary>
    public bool IsSharedBy(ClusterRequest request, Guid hostId) =>
        Suits(request.Settings, request.RoleOf(hostId))
        && (
            request.RoleOf(hostId) == NodeRole.ControlPlane
            || (request.Existing?.Workers.Count() ?? 0) + request.WorkerHostIds.IndexOf(hostId) < MaxWorkers
        );

    /// <summary>Packets go only to the other nodes, so it need differ only from the other keepalived processes on them.</summary>
    public int RouterId(string address) => FirstRouterId + (IPAddress.Parse(address).GetAddressBytes()[^1] % 64);
}
