using System.Text.Json.Serialization;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Networking;

namespace ClusterPanel.Core.Clusters;

/// <summary>A host as a member of one cluster, as planned.</summary>
/// <param name="HostId">ID of the host in the inventory.</param>
/// <param name="HostName">Name of the host in the inventory.</param>
/// <param name="NodeName">Name of the Kubernetes node: the hostname in lowercase, as kubeadm requires.</param>
/// <param name="Address">The IP address that other nodes use.</param>
/// <param name="Role">Master or worker.</param>
/// <param name="LoadBalancer">What serves the virtual IP on a worker. Null on masters.</param>
/// <param name="LoadBalancerReason">Why this load balancer was selected.</param>
public sealed record ClusterMember(
    Guid HostId,
    string HostName,
    string NodeName,
    string Address,
    NodeRole Role,
    LoadBalancerKind? LoadBalancer = null,
    Message? LoadBalancerReason = null
)
{
    public Message LoadBalancerReason { get; init; } = LoadBalancerReason ?? "";

    /// <summary>
    /// The labels and taints that users have chosen for the node, as <see cref="NodeLabels"/> reads them. Null if there are none. The panel
    /// sets them when the node joins or registers again. It does not undo what somebody changes with kubectl.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Labels { get; init; }

    /// <summary>The host's <see cref="HostFacts.GeneratedName"/>, which clients can still use, or null.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? GeneratedName { get; init; }

    /// <summary>True for a host that was not cleaned, if its plan has said that the panel switches off its floating IPs later.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool SwitchesOffOnReturn { get; init; }

    /// <summary>The name that a host has as a node.</summary>
    // kubeadm converts the hostname to lowercase (GetHostname in kubeadm's node utilities). A capital would create another Node.
    public static string NodeNameOf(HostFacts facts) => facts.HostName.ToLowerInvariant();

    /// <summary>The IPv4 addresses of a host with their interfaces, from which users can choose the one that other nodes use.</summary>
    public static IReadOnlyList<(string Interface, string Address)> AddressesOf(HostFacts facts) =>
        [
            .. facts
                .Addresses.Select(a => a.Split(' '))
                .Where(p => p.Length == 2)
                .Select(p => (Interface: p[0], Address: p[1].Split('/')[0]))
                .Where(a => Ipv4Networks.IsIPv4(a.Address)),
        ];

    /// <summary>
    /// The address that other nodes use, or null if the host has none. It is the chosen one, or the one that the panel connects to, if the
    /// host has it itself. Otherwise, for example with a DNS name or NAT, it is the first address on the interface of the default route.
    /// </summary>
    /// <param name="host">The host, with known facts.</param>
    /// <param name="request">The request for the cluster, which contains the choice.</param>
    public static string? AddressOf(Host host, ClusterRequest request)
    {
        var ownAddresses = AddressesOf(host.Facts!);
        var isChosen = request.Addresses.TryGetValue(host.Id, out var chosen);
        var address = chosen ?? host.Address;
        return ownAddresses.Any(a => a.Address == address) ? address
            : isChosen ? null
            : ownAddresses.Where(a => a.Interface == host.Facts!.DefaultInterface).Select(a => a.Address).FirstOrDefault();
    }
}
