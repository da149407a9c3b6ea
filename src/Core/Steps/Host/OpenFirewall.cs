using System.Globalization;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Networking;
using ClusterPanel.Core.PodNetworks;

namespace ClusterPanel.Core.Steps;

/// <summary>
/// Opens the host's firewall for the cluster, also after a reboot. firewalld and ufw stay on. They accept packets to <see cref="Ports"/>,
/// and everything from and to pods. The rules depend on no other node, so nodes that join later change nothing here.
/// </summary>
internal sealed class OpenFirewall : IStep
{
    private static readonly CheckCommand IsOpen = new("firewall");
    private static readonly ChangeCommand Open = new("open-firewall");

    public string Key => "firewall";

    public Message Title => HostStepMessages.OpenFirewallTitle;

    /// <summary>What a node accepts from other machines: ports such as <c>2379-2380/tcp</c>, and protocols without ports.</summary>
    /// <param name="role">The role of the node.</param>
    /// <param name="apiServerPort">TCP port of the API server.</param>
    /// <param name="settings">The settings of the cluster.</param>
    /// <param name="network">The pod network, or null if it is unknown.</param>
    public static IReadOnlyList<string> Ports(NodeRole role, int apiServerPort, ClusterSettings settings, PodNetworkManifest? network) =>
        [
            .. role == NodeRole.ControlPlane ? new[] { $"{apiServerPort}/tcp", "2379-2380/tcp" } : [],
            .. role == NodeRole.ControlPlane && settings.FloatingIp is not null ? new[] { Keepalived.Vrrp } : [],
            "10250/tcp",
            // NodePort Services.
            "30000-32767/tcp",
            "30000-32767/udp",
            .. network?.Ports ?? [],
        ];

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target)
    {
        var network = PodNetworkManifest.Of(input.Package.Manifest, input.Spec.CniManifest);
        var ports = Ports(target.Role, input.Spec.ApiServerPort, input.Spec, network);
        var pods = Ipv4Networks.Parse(input.Spec.PodSubnet);
        var ipip = ports.Contains(PodNetworkManifest.Ipip) ? "yes" : "";
        // Only workers have a load balancer, and only masters a floating IP.
        var (state, change) =
            target.LoadBalancer == LoadBalancerKind.Ipvs ? (ShellScript.Text("ipvs-tracked"), ShellScript.Text("track-ipvs"))
            : ports.Contains(Keepalived.Vrrp) ? (ShellScript.Text("vrrp-state"), ShellScript.Text("accept-vrrp"))
            : ("", "");
        return
        [
            IsOpen.Plan(
                HostStepMessages.CheckFirewall,
                ShellScript.Text(
                    "firewall-state",
                    ("TCP", ForUfw(ports, "/tcp")),
                    ("UDP", ForUfw(ports, "/udp")),
                    ("PODS", pods),
                    ("IPIP", ipip),
                    ("OF_ITS_ROLE", state)
                )
            ),
            Open.Plan(
                HostStepMessages.OpenFirewall(ports, pods),
                ShellScript.Text(
                    "open-firewall",
                    ("TCP", ForUfw(ports, "/tcp")),
                    ("UDP", ForUfw(ports, "/udp")),
                    ("PODS", pods),
                    ("IPIP", ipip),
                    ("SERVICE", string.Join('\n', ports.Select(ForFirewalld))),
                    ("OF_ITS_ROLE", change)
                ),
                minutes: 3
            ),
        ];
    }

    public Task RunAsync(StepContext context) => context.EnsureAsync(IsOpen, Open);

    // In the order in which ufw prints them.
    private static string ForUfw(IEnumerable<string> ports, string protocol) =>
        string.Join(
            ',',
            ports
                .Where(p => p.EndsWith(protocol, StringComparison.Ordinal))
                .Select(p => p[..^protocol.Length].Replace('-', ':'))
                .OrderBy(p => int.Parse(p.Split(':')[0], CultureInfo.InvariantCulture))
        );

    // The other protocol is IPIP.
    private static string ForFirewalld(string port) =>
        port.Split('/') is [var number, var protocol]
            ? $"""  <port protocol="{protocol}" port="{number}"/>"""
            : $"""  <protocol value="{(port == Keepalived.Vrrp ? 112 : 4)}"/>""";
}
