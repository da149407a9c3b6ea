using ClusterPanel.Core.Checks;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.LoadBalancing;
using ClusterPanel.Core.Steps;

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
            (LoadBalancerKind.Ipvs, false) => Fail(subject, PreflightMessages.NoIpvs, PreflightMessages.IpvsMissing),
            (_, true) => Found("nftables"),
            _ => Fail(subject, PreflightMessages.None, PreflightMessages.LoadBalancerMissing),
        };
    }

    public override IEnumerable<HostFix> Fixes(Host host, HostFacts facts) =>
        Enum.GetValues<LoadBalancerKind>().SelectMany(kind => Install(facts, kind));

    private Finding Fail(PreflightSubject subject, Message measured, Message advice)
    {
        // Commands help only if the kernel supports the load balancer that the host would get with both.
        var complete = subject.Facts.With(["ipvsadm", "nft"]);
        var kind = complete.Choose(subject.Request, subject.Package);
        return complete.CanServe(kind, subject.Package)
            ? Found(measured).Fails(ToolMessages.OrBuildTools(advice, subject.Facts)).Offers(Install(subject.Facts, kind))
            : Found(measured).Fails(advice);
    }

    private static IReadOnlyList<HostFix> Install(HostFacts facts, LoadBalancerKind kind) =>
        DistributionPackages.Install(facts, kind == LoadBalancerKind.Ipvs ? "ipvsadm" : "nft");
}
