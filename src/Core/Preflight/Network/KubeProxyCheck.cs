using ClusterPanel.Core.Checks;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Kubernetes;

namespace ClusterPanel.Core.Preflight;

/// <summary>Checks that the kernel supports the cluster's mode of kube-proxy.</summary>
internal sealed record KubeProxyCheck() : PreflightCheck("kube-proxy")
{
    // kube-proxy does not start with older ones, because it could make the host's own nft fail (kubernetes/kubernetes#122743).
    private static readonly Version OldestForNftables = new(5, 13);

    public override Finding Judge(PreflightSubject subject)
    {
        var (facts, mode) = (subject.Facts, subject.Request.Settings.KubeProxyMode);
        return mode switch
        {
            _ when subject.Request.Settings.WithoutKubeProxy => Found(PatchMessages.NoKubeProxy),
            KubeProxyMode.Nftables when facts.HasKernelBefore(OldestForNftables) => Found($"Linux {facts.Kernel}")
                .Fails(PreflightMessages.KubeProxyNeedsKernel(OldestForNftables)),
            // Only nft can tell, and kube-proxy has its own.
            KubeProxyMode.Nftables when facts.Commands.Contains("nft") && !facts.HasNftables => Found(PreflightMessages.NoNftables)
                .Fails(PreflightMessages.KubeProxyNeedsNftables),
            KubeProxyMode.Ipvs when !facts.HasIpvs => Found(PreflightMessages.NoIpvs).Fails(PreflightMessages.KubeProxyNeedsIpvs),
            _ => Found(mode.Text()),
        };
    }

    /// <summary>Sentences for users about the mode of a new cluster.</summary>
    public static IEnumerable<Message> Warnings(ClusterSpec spec)
    {
        if (spec.KubeProxyMode == KubeProxyMode.Ipvs && spec.Version.Release.DeprecatesIpvs)
        {
            yield return PreflightMessages.KubeProxyIpvsEnds;
        }

        var flushed = spec.Workers.Where(w => w.LoadBalancer == LoadBalancerKind.Ipvs).ToList();
        if (spec.KubeProxyMode == KubeProxyMode.Nftables && flushed.Count > 0)
        {
            yield return PreflightMessages.KubeProxyDeletesIpvs(flushed);
        }
    }
}
