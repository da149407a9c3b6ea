using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Steps;

/// <summary>Shell functions that list a cluster's interfaces, routes and rules on a host. An address range alone proves nothing.</summary>
internal static class ClusterNetwork
{
    /// <summary>Interfaces of pod networks and kube-proxy. Those of pods (veth…) end with them, and others have such too.</summary>
    public const string Interfaces =
        "^(cni0|flannel(0|(-v6)?[.][0-9]+|[.]ipip|-wg(-v6)?)|cali[0-9a-f]{11}|tunl0|vxlan(-v6)?[.]calico|wireguard[.]cali"
        + "|kube-ipvs0|kube-bridge|kube-dummy-if|nodelocaldns|cilium_(host|net|vxlan|geneve|wg0))$";

    // Reserved, so that no host has it.
    private const string NoAddress = "255.255.255.254";

    /// <summary>For a cluster without a spec, whose ranges the host knows. The load balancer removes its own route.</summary>
    public static string FunctionsOfUnknownCluster =>
        ShellScript.Text("cluster-ranges", ("NO_ADDRESS", NoAddress))
        + "\n"
        + Functions("\"$pod_cidr\"", NoAddress, "\"$service_cidr\"", []);

    /// <param name="leaving">Nodes that it no longer has, but to which the host can still have routes.</param>
    public static string Functions(ClusterSpec spec, IEnumerable<ClusterMember> leaving) =>
        Functions(spec.PodSubnet, spec.VirtualIp, spec.ServiceSubnet, [.. spec.Members, .. spec.NotCleaned, .. leaving]);

    private static string Functions(string pods, string virtualIp, string services, IEnumerable<ClusterMember> nodes) =>
        ShellScript.Text(
            "network-functions",
            ("INTERFACES", Interfaces),
            ("PODS", pods),
            ("VIP", virtualIp),
            ("SERVICES", services),
            ("NODES", string.Join(' ', nodes.Select(n => n.Address).Distinct()))
        );
}
