using ClusterPanel.Core.Checks;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.LoadBalancing;

namespace ClusterPanel.Core.Preflight;

/// <summary>Checks that a worker's kernel and tools support a load balancer.</summary>
internal sealed class LoadBalancerCheck : IPreflightCheck
{
    public Message Why => ReasonMessages.LoadBalancer;

    public Message Title => PreflightMessages.LoadBalancerCheckTitle;

    public CheckResult Judge(PreflightSubject subject)
    {
        if (subject.Role == NodeRole.ControlPlane)
        {
            return new(Verdict.Ok, PreflightMessages.NotNeeded) { IsChecked = false };
        }

        var kind = subject.Facts.Choose(subject.Request, subject.Package);
        return (kind, subject.Facts.CanServe(kind, subject.Package)) switch
        {
            (LoadBalancerKind.Ipvs, true) => new(Verdict.Ok, "IPVS"),
            (LoadBalancerKind.Ipvs, false) => new(Verdict.Failed, PreflightMessages.NoIpvs, PreflightMessages.IpvsMissing)
            {
                Commands = Offer(subject),
            },
            (_, true) => new(Verdict.Ok, "nftables"),
            _ => new(Verdict.Failed, "none", PreflightMessages.LoadBalancerMissing) { Commands = Offer(subject) },
        };
    }

    public IEnumerable<HostFix> Fixes(Host host, HostFacts facts) =>
        Enum.GetValues<LoadBalancerKind>().SelectMany(kind => Install(facts, kind));

    // For the load balancer that the host would get with both commands. Only nft can tell whether the kernel has nftables.
    private static IReadOnlyList<HostFix> Offer(PreflightSubject subject)
    {
        var facts = subject.Facts;
        var complete = facts with { Commands = ["ipvsadm", "nft"], HasNftables = facts.HasNftables || !facts.Commands.Contains("nft") };
        var kind = complete.Choose(subject.Request, subject.Package);
        return complete.CanServe(kind, subject.Package) ? Install(facts, kind) : [];
    }

    private static IReadOnlyList<HostFix> Install(HostFacts facts, LoadBalancerKind kind) =>
        DistributionPackages.Install(facts, kind == LoadBalancerKind.Ipvs ? "ipvsadm" : "nft");
}
