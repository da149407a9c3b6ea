using ClusterPanel.Core.Clusters;

namespace ClusterPanel.Core.Changes;

/// <summary>Specs store in English why a worker has its load balancer.</summary>
public static class LoadBalancerReasons
{
    private static readonly Message[] Known =
    [
        ChangesMessages.LoadBalancerRequested,
        ChangesMessages.IpvsadmInstalled,
        ChangesMessages.IpvsadmInPackage,
        ChangesMessages.IpvsadmMissing,
        ChangesMessages.KernelWithoutIpvs,
        ChangesMessages.KubeProxyUsesNftables,
    ];

    /// <summary>The reason for readers of any language.</summary>
    public static Message Of(ClusterMember worker) =>
        Array.Find(Known, m => m.English == worker.LoadBalancerReason) ?? worker.LoadBalancerReason;
}
