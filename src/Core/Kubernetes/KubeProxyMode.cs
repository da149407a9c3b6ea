namespace ClusterPanel.Core.Kubernetes;

/// <summary>How kube-proxy routes Service traffic to pods.</summary>
public enum KubeProxyMode
{
    /// <summary>Rules of iptables, the default before Kubernetes 1.40.</summary>
    Iptables,

    /// <summary>IPVS, which Kubernetes removes.</summary>
    Ipvs,

    /// <summary>Rules of nftables.</summary>
    Nftables,
}
