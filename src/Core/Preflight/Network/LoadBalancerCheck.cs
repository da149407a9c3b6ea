using ClusterPanel.Core.Checks;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.LoadBalancing;

namespace ClusterPanel.Core.Preflight;

/// <summary>Checks that a worker's kernel and tools support a load balancer.</summary>
internal sealed record LoadBalancerCheck() : PreflightCheck("load-balancer")
{
    public override Finding Judge(PreflightSubject subject)
    {
        if (subject.Role == NodeRole.ControlPlane)
        {
            return Skipped(PreflightMessages.NotNeeded);
        }

        var kind = subject.Facts.Choose(subject.Request, subject.Package);
        return (kind, subject.Facts.CanServe(kind, subject.Package)) switch
        {
            (LoadBalancerKind.Ipvs, true) => Found("IPVS"),
            (LoadBalancerKind.Ipvs, false) => Found(PreflightMessages.NoIpvs).Fails(PreflightMessages.IpvsMissing).Offers(Offer(subject)),
            (_, true) => Found("nftables"),
            _ => Found(PreflightMessages.None).Fails(PreflightMessages.LoadBalancerMissing).Offers(Offer(subject)),
        };
    }

    public override IEnumerable<HostFix> Fixes(Host host, HostFacts facts) =>
        Enum.GetValues<LoadBalancerKind>().SelectMany(kind => Install(facts, kind));

    // For the load balancer that the host would get with both commands.
    private static IReadOnlyList<HostFix> Offer(PreflightSubject subject)
    {
        var facts = subject.Facts;
        var complete = facts.With(["ipvsadm", "nft"]);
        var kind = complete.Choose(subject.Request, subject.Package);
        return complete.CanServe(kind, subject.Package) ? Install(facts, kind) : [];
    }

    private static IReadOnlyList<HostFix> Install(HostFacts facts, LoadBalancerKind kind) =>
        DistributionPackages.Install(facts, kind == LoadBalancerKind.Ipvs ? "ipvsadm" : "nft");
}
