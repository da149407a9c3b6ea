using System.Security.Cryptography;
using System.Text;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubernetes;

namespace ClusterPanel.Core.LoadBalancing;

/// <summary>
/// The systemd unit that serves the virtual IP in a worker's kernel. Needs sh, curl, awk, ip, ss, and either nft with conntrack or ipvsadm.
/// The program in <c>src/Balancer</c> watches the masters.
/// </summary>
public static class ApiLoadBalancer
{
    /// <summary>Name of the unit.</summary>
    public const string Unit = "clusterpanel-apilb.service";

    /// <summary>Path of the script on workers.</summary>
    public const string ScriptPath = "/usr/local/lib/clusterpanel/apilb";

    /// <summary>
    /// Path of the program on workers. Where it does not run, this file only has its version, and cannot be executed.
    /// </summary>
    public const string ProgramPath = "/usr/local/lib/clusterpanel/apilb-program";

    /// <summary>Path of the script on workers that starts the program and sets the rules for it.</summary>
    public const string RulesPath = "/usr/local/lib/clusterpanel/apilb-rules";

    /// <summary>
    /// What the program prints for <c>--version</c> (<c>src/Balancer/ProgramVersion.cs</c>). A worker with another one gets the program
    /// again with the next repair or change of masters.
    /// </summary>
    public const string ProgramVersion = "2";

    /// <summary>Path of the configuration on workers. The script reads it before every round of probes.</summary>
    public const string ConfigurationPath = "/etc/clusterpanel/apilb.conf";

    /// <summary>
    /// The unit's copy of the cluster's CA certificate. <c>kubeadm join</c> fails if <c>/etc/kubernetes/pki</c> already contains one.
    /// </summary>
    public const string CaPath = "/etc/clusterpanel/ca.crt";

    /// <summary>
    /// A command that fails if kubeadm has written another CA certificate on this worker. No master would count as ready then.
    /// </summary>
    internal static string CaIsTheClusters => ShellScript.Text("ca-is-the-clusters", ("CA", CaPath));

    /// <summary>
    /// Text of the unit. It starts before kubelet and does not depend on kubelet, containers or the API. The script sets the rules. Then
    /// the program watches the masters, or the script itself on hosts where the program does not run or fails soon after its start. The
    /// script creates its folder in <c>/run</c> itself: before version 235, systemd would delete the folder with each stop, and what is
    /// known of the masters with it. Several quick failures must not end the unit. Before systemd 230, the setting for this had the name
    /// and place below.
    /// </summary>
    public const string UnitText = $"""
        [Unit]
        Description=ClusterPanel: balances the Kubernetes API server over all masters in the kernel
        After=network.target
        Before=kubelet.service

        [Service]
        # kubelet is started when this is done, not before.
        ExecStartPre=-/bin/sh {ScriptPath} begin
        # The script reports on standard output. On standard error, curl 7 writes its progress every second.
        ExecStart=/bin/sh -c '[ ! -x {ProgramPath} ] || exec /bin/sh {RulesPath} start; exec /bin/sh {ScriptPath} 2>/dev/null'
        {HostGuards.Unconfined}
        Restart=always
        RestartSec=1
        StartLimitInterval=0

        [Install]
        WantedBy=multi-user.target

        """;

    /// <summary>SHA-256 of the unit's file on workers, in hexadecimal.</summary>
    public static string UnitHash { get; } =
        Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(UnitText.TrimEnd('\n') + "\n")));

    /// <summary>
    /// The script that sets the rules before kubelet starts. It is also the fallback for the program: it removes dead masters, brings back
    /// live ones and never empties the list (docs/adr/0007-a-program-balances-the-api-server.md).
    /// </summary>
    public static string Script { get; } = ShellScript.Text("apilb");

    /// <summary>
    /// SHA-256 of the script on workers, in hexadecimal. It differs if another version of the panel has installed the script.
    /// </summary>
    public static string ScriptHash { get; } = Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(Script + "\n")));

    /// <summary>The configuration for a worker.</summary>
    public static string Configuration(ClusterSpec spec, ClusterMember worker) =>
        $"""
            MODE={(worker.LoadBalancer == LoadBalancerKind.Ipvs ? "ipvs" : "nftables")}
            VIP={spec.VirtualIp}
            PORT={spec.ApiServerPort}
            SOURCE={worker.Address}
            MASTERS="{string.Join(' ', spec.ControlPlane.Select(m => m.Address))}"

            """;
}
