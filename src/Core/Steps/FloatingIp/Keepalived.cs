using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Steps;

/// <summary>The unit with which nodes share a <see cref="SharedIp"/>. <c>floating-ip.sh</c> has its rules.</summary>
internal static class Keepalived
{
    /// <summary>The name of IP protocol 112 in lists of ports.</summary>
    public const string Vrrp = "VRRP";

    /// <summary>Begins a script with functions that print the files of a node, named after them.</summary>
    public static string Files(SharedIp ip, ClusterSpec spec, ClusterMember node) =>
        ShellScript.Text(
            "floating-ip-files",
            ("NAME", ip.Name),
            ("ADDRESS", ip.AddressIn(spec)!),
            ("OWN", node.Address),
            ("PEERS", string.Join(' ', PeersOf(ip, spec, node))),
            ("PORT", ip == SharedIp.Api ? spec.ApiServerPort : Traefik.PingPort),
            ("ROUTER_ID", ip.RouterId(ip.AddressIn(spec)!)),
            // With equal priorities, all others would take the address at once when its holder gives it up.
            ("PRIORITY", Math.Max(1, 240 - (30 * ip.NodesIn(spec).TakeWhile(m => m.HostId != node.HostId).Count()))),
            ("UNIT", UnitText(ip.Name))
        );

    public static IEnumerable<string> PeersOf(SharedIp ip, ClusterSpec spec, ClusterMember node) =>
        ip.NodesIn(spec).Select(m => m.Address).Except([node.Address]);

    private static string UnitText(string name) =>
        $"""
            [Unit]
            Description=ClusterPanel: shares the address in /etc/clusterpanel/{name}.conf with other nodes
            After=network.target

            [Service]
            RuntimeDirectory=clusterpanel-{name}
            ExecStart=/bin/sh /usr/local/lib/clusterpanel/{name} start
            ExecReload=/bin/sh /usr/local/lib/clusterpanel/{name} reload $MAINPID
            ExecStopPost=/bin/sh /usr/local/lib/clusterpanel/{name} release
            {HostGuards.Unconfined}
            CPUQuota=50%
            TimeoutStopSec=3
            Restart=always
            RestartSec=1
            StartLimitInterval=0

            [Install]
            WantedBy=multi-user.target
            """;
}
