using System.Net;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Steps;

/// <summary>The unit with which masters share <see cref="ClusterSettings.FloatingIp"/>. <c>floating-ip.sh</c> has its rules.</summary>
internal static class Keepalived
{
    public const string Unit = "clusterpanel-floating-ip.service";

    /// <summary>The name of IP protocol 112 in lists of ports.</summary>
    public const string Vrrp = "VRRP";

    private const string UnitText = $"""
        [Unit]
        Description=ClusterPanel: shares the floating IP of the Kubernetes API with the other masters
        After=network.target

        [Service]
        RuntimeDirectory=clusterpanel-floating-ip
        ExecStart=/bin/sh /usr/local/lib/clusterpanel/floating-ip start
        ExecReload=/bin/sh /usr/local/lib/clusterpanel/floating-ip reload $MAINPID
        ExecStopPost=/bin/sh /usr/local/lib/clusterpanel/floating-ip release
        {HostGuards.Unconfined}
        CPUQuota=50%
        TimeoutStopSec=3
        Restart=always
        RestartSec=1
        StartLimitInterval=0

        [Install]
        WantedBy=multi-user.target
        """;

    /// <summary>Begins a script with functions that print the files of a master, named after them.</summary>
    public static string Files(ClusterSpec spec, ClusterMember master) =>
        ShellScript.Text(
            "floating-ip-files",
            ("ADDRESS", spec.FloatingIp!),
            ("OWN", master.Address),
            ("PEERS", string.Join(' ', PeersOf(master, spec.ControlPlane))),
            ("PORT", spec.ApiServerPort),
            ("ROUTER_ID", RouterId(spec.FloatingIp!)),
            // With equal priorities, all others would take the address at once when its holder gives it up.
            ("PRIORITY", Math.Max(1, 240 - (30 * spec.ControlPlane.TakeWhile(m => m.HostId != master.HostId).Count()))),
            ("UNIT", UnitText)
        );

    public static IEnumerable<string> PeersOf(ClusterMember master, IEnumerable<ClusterMember> masters) =>
        masters.Select(m => m.Address).Except([master.Address]);

    /// <summary>
    /// Packets go only to the other masters, so it need differ only from the owner's keepalived on them. Tutorials use lower numbers.
    /// </summary>
    public static int RouterId(string address) => 192 + (IPAddress.Parse(address).GetAddressBytes()[^1] % 64);
}
