using ClusterPanel.Core.Checks;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Kubernetes;

namespace ClusterPanel.Core.Preflight;

/// <summary>Checks that the kernel supports the cluster's mode of kube-proxy.</summary>
internal sealed class KubeProxyCheck : IPreflightCheck
{
    // kube-proxy does not start with older ones, because it could make the host's own nft fail (kubernetes/kubernetes#122743).
    private static readonly Version OldestForNftables = new(5, 13);

    public Message Why => ReasonMessages.KubeProxy;

    public Message Title => PreflightMessages.KubeProxyCheckTitle;

    public CheckResult Judge(PreflightSubject subject)
    {
        var (facts, mode) = (subject.Facts, subject.Request.Settings.KubeProxyMode);
        return mode switch
        {
            KubeProxyMode.Nftables when facts.HasKernelBefore(OldestForNftables) => new(
                Verdict.Failed,
                $"Linux {facts.Kernel}",
                PreflightMessages.KubeProxyNeedsKernel(OldestForNftables)
            ),
            // Only nft can tell, and kube-proxy has its own.
            KubeProxyMode.Nftables when facts.Commands.Contains("nft") && !facts.HasNftables => new(
                Verdict.Failed,
                PreflightMessages.NoNftables,
                PreflightMessages.KubeProxyNeedsNftables
            ),
            KubeProxyMode.Ipvs when !facts.HasIpvs => new(Verdict.Failed, PreflightMessages.NoIpvs, PreflightMessages.KubeProxyNeedsIpvs),
            _ => new(Verdict.Ok, mode.Text()),
        };
    }

    /// <summary>Sentences for users about the mode of a new cluster.</summary>
    /// <param name="spec">The cluster.</param>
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
