using ClusterPanel.Core.Checks;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Preflight;

namespace ClusterPanel.Core.Tests.Preflight;

/// <summary>Runs a preflight check for a host with these facts, as a master and as a worker.</summary>
internal static class CheckBench
{
    public static void Verdicts(PreflightCheck check, HostFacts facts, Verdict master, Verdict worker)
    {
        var (ofMaster, ofWorker) = (Judge(check, facts, NodeRole.ControlPlane), Judge(check, facts, NodeRole.Worker));
        Assert.Equal((master, worker), (ofMaster.Verdict, ofWorker.Verdict));
        Assert.Equal(master == Verdict.Ok, ofMaster.Fix is null);
        Assert.Equal(worker == Verdict.Ok, ofWorker.Fix is null);
    }

    public static Finding Judge(
        PreflightCheck check,
        HostFacts facts,
        NodeRole role,
        LoadBalancerKind? requested = null,
        params string[] brought
    ) =>
        check.Judge(
            new PreflightSubject(
                Samples.Host(1),
                facts,
                role,
                Samples.Package(brought: brought),
                new ClusterRequest { Settings = new() { LoadBalancer = requested } },
                [Samples.Host(2), Samples.Host(3)]
            )
        );
}
