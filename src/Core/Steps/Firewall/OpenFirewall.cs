using System.Globalization;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Networking;
using ClusterPanel.Core.PodNetworks;

namespace ClusterPanel.Core.Steps;

/// <summary>
/// Opens the host's firewall for the cluster, also after a reboot. firewalld and ufw stay on. They accept packets to <see cref="Ports"/>,
/// and everything from pods. Only <see cref="FirewallMembers"/> reach etcd, kubelet, the pod network and the pods' own addresses.
/// </summary>
internal sealed class OpenFirewall : IStep
{
    private const string Etcd = "2379-2380/tcp";
    private const string Kubelet = "10250/tcp";

    private static readonly CheckCommand IsOpen = new("firewall");
    private static readonly ChangeCommand Open = new("open-firewall");

    public string Key => "firewall";

    public Message Title => HostStepMessages.OpenFirewallTitle;

    /// <summary>What a node accepts from other machines: ports such as <c>2379-2380/tcp</c>, and protocols without ports.</summary>
    /// <param name="role">The role of the node.</param>
    /// <param name="apiServerPort">TCP port of the API server.</param>
    /// <param name="settings">The settings of the cluster.</param>
    /// <param name="network">The pod network, or null if it is unknown.</param>
    /// <param name="hasGateway">True if the node runs the gateway.</param>
    public static IReadOnlyList<string> Ports(
        NodeRole role,
        int apiServerPort,
        ClusterSettings settings,
        PodNetworkManifest? network,
        bool hasGateway
    ) =>
        [
            .. role == NodeRole.ControlPlane ? new[] { $"{apiServerPort}/tcp", Etcd } : [],
            .. LaterPorts(role, settings, hasGateway),
            Kubelet,
            // NodePort Services.
            "30000-32767/tcp",
            "30000-32767/udp",
            .. network?.Ports ?? [],
            .. PortsOfSettings(role, settings, hasGateway),
        ];

    public IReadOnlyList<PlannedCommand> Commands(PlanInput input, ClusterMember target)
    {
        var network = PodNetworkManifest.Of(input.Package.Manifest, input.Spec.CniManifest);
        var hasGateway = Traefik.RunsOn(input.Spec, target.Role);
        var ports = Ports(target.Role, input.Spec.ApiServerPort, input.Spec, network, hasGateway);
        var pods = Ipv4Networks.Parse(input.Spec.PodSubnet);
        var ofSettings = PortsOfSettings(target.Role, input.Spec, hasGateway);
        var ofMembers = ports.Intersect([Etcd, Kubelet, .. network?.Ports ?? [], .. ofSettings]).ToList();
        var open = ports.Except(ofMembers).ToList();
        var destinations = Destinations(input.Spec);

        // The files have this text in a comment, by which the check notices that a setting was switched on or off.
        var settings = string.Join(' ', [.. ofSettings, .. destinations]);
        string[] marks = settings.Length > 0 ? [$"for the settings ({settings})"] : [];
        List<string> ofUfw =
        [
            .. ofMembers.Select(ForIptables),
            .. destinations.Select(destination => $"-A clusterpanel-input -d {destination} -j ACCEPT"),
            .. marks.Select(mark => $"# {mark}"),
        ];
        List<string> ofFirewalld = [.. ofMembers.Select(ForFirewalld), .. marks.Select(mark => $"  <!-- {mark} -->")];
        var richRules = destinations.Select(d => $"""  <rule family="ipv4"><destination address="{d}"/><accept/></rule>""" + "\n");
        (string, object)[] rules =
        [
            ("TCP", ForUfw(open, "/tcp")),
            ("UDP", ForUfw(open, "/udp")),
            ("INTERNAL", string.Join('\n', ofUfw)),
            ("PODS", pods),
        ];
        List<(string State, string Change)> ofItsRole = [];
        if (target.LoadBalancer == LoadBalancerKind.Ipvs)
        {
            ofItsRole.Add((ShellScript.Text("ipvs-tracked"), ShellScript.Text("track-ipvs")));
        }

        if (ports.Contains(Keepalived.Vrrp))
        {
            ofItsRole.Add((ShellScript.Text("vrrp-state"), ShellScript.Text("accept-vrrp")));
        }

        if (LaterPorts(target.Role, input.Spec, hasGateway) is [_, ..] later)
        {
            ofItsRole.Add((ShellScript.Text("later-ports-state", ("SERVICE", string.Join('\n', later.Select(ForFirewalld)))), ""));
        }

        return
        [
            IsOpen.Plan(
                HostStepMessages.CheckFirewall,
                ShellScript.Text(
                    "firewall-state",
                    [.. rules, ("SETTINGS", settings), ("OF_ITS_ROLE", string.Join('\n', ofItsRole.Select(r => r.State)))]
                ),
                input: HostStepMessages.MembersInput
            ),
            Open.Plan(
                HostStepMessages.OpenFirewall([.. open, .. destinations], ofMembers, pods),
                ShellScript.Text(
                    "open-firewall",
                    [
                        .. rules,
                        ("SERVICE", string.Join('\n', open.Select(ForFirewalld))),
                        ("MEMBERS_SERVICE", string.Join('\n', ofFirewalld)),
                        ("DESTINATIONS", string.Concat(richRules)),
                        ("OF_ITS_ROLE", string.Join('\n', ofItsRole.Select(r => r.Change)).TrimEnd()),
                    ]
                ),
                minutes: 3,
                input: HostStepMessages.MembersInput
            ),
        ];
    }

    public Task RunAsync(StepContext context) => FirewallMembers.EnsureAsync(context, IsOpen, Open);

    private static List<string> PortsOfSettings(NodeRole role, ClusterSettings settings, bool hasGateway)
    {
        List<string> ports = [.. settings.LoadBalancerIps is null ? [] : MetalLb.Ports];
        if (settings.Metrics)
        {
            ports.AddRange(MetricsEndpoints.Ports(role));
            ports.AddRange(hasGateway ? [FormattableString.Invariant($"{Traefik.MetricsPort}/tcp")] : []);
        }

        return ports;
    }

    // Packets to an address that the node has itself pass the firewall's rules for input before IPVS sees them.
    private static List<string> Destinations(ClusterSpec spec) =>
        spec.NodesHaveLoadBalancerIps()
            ? [.. Ipv4Range.ParseAll(spec.LoadBalancerIps).SelectMany(r => r.Networks()).Select(n => n.ToString())]
            : [];

    private static List<string> LaterPorts(NodeRole role, ClusterSettings settings, bool hasGateway) =>
        [
            .. SharedIp.All.Any(ip => ip.Suits(settings, role)) ? new[] { Keepalived.Vrrp } : [],
            .. hasGateway ? Traefik.Ports.Select(port => FormattableString.Invariant($"{port}/tcp")) : [],
        ];

    // In the order in which ufw prints them.
    private static string ForUfw(IEnumerable<string> ports, string protocol) =>
        string.Join(
            ',',
            ports
                .Where(p => p.EndsWith(protocol, StringComparison.Ordinal))
                .Select(p => p[..^protocol.Length].Replace('-', ':'))
                .OrderBy(p => int.Parse(p.Split(':')[0], CultureInfo.InvariantCulture))
        );

    // The only protocol of members without ports is IPIP.
    private static string ForIptables(string port)
    {
        var match = port.Split('/') is [var number, var protocol] ? $"{protocol} --dport {number.Replace('-', ':')}" : "4";
        return $"-A clusterpanel-input -p {match} -j clusterpanel-members";
    }

    // The other protocol is IPIP.
    private static string ForFirewalld(string port) =>
        port.Split('/') is [var number, var protocol]
            ? $"""  <port protocol="{protocol}" port="{number}"/>"""
            : $"""  <protocol value="{(port == Keepalived.Vrrp ? 112 : 4)}"/>""";
}
