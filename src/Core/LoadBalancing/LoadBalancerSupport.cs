using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Packages;

namespace ClusterPanel.Core.LoadBalancing;

/// <summary>
/// Which load balancers a host supports. Its kernel must support them, and the host or the package must have the command.
/// </summary>
public static class LoadBalancerSupport
{
    // Before, NAT with nftables and with iptables excluded each other, and kube-proxy uses iptables.
    private static readonly Version OldestKernelForNftables = new(4, 18);

    /// <summary>
    /// True if the host supports this load balancer. Only nft can check whether the kernel supports nftables. The host itself must have
    /// nft, because the package's would come too late for this check.
    /// </summary>
    public static bool CanServe(this HostFacts facts, LoadBalancerKind kind, OfflinePackage? package) =>
        kind == LoadBalancerKind.Ipvs
            ? facts.HasIpvs && (facts.Commands.Contains("ipvsadm") || package?.Manifest.Binaries.Contains("ipvsadm") == true)
            : facts.HasNftables && facts.Commands.Contains("nft") && !facts.HasKernelBefore(OldestKernelForNftables);

    /// <summary>
    /// The requested load balancer, or else IPVS if the host supports it, and nftables if not. If kube-proxy uses nftables, that comes
    /// first, because kube-proxy then deletes all rules of IPVS whenever it starts.
    /// </summary>
    public static LoadBalancerKind Choose(this HostFacts facts, ClusterRequest request, OfflinePackage? package) =>
        request.Settings.LoadBalancer
        ?? (
            facts.CanServe(LoadBalancerKind.Ipvs, package)
            && !(request.Settings.KubeProxyMode == KubeProxyMode.Nftables && facts.CanServe(LoadBalancerKind.Nftables, package))
                ? LoadBalancerKind.Ipvs
                : LoadBalancerKind.Nftables
        );
}
