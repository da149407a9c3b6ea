using ClusterPanel.Core.Checks;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Preflight;
using static ClusterPanel.Core.Tests.Preflight.CheckBench;

namespace ClusterPanel.Core.Tests.Preflight;

public sealed class LoadBalancerCheckTests
{
    [Fact]
    public void LoadBalancer_IpvsadmIsInThePackage_IsIpvs()
    {
        var facts = Samples.Facts(1) with { HasIpvs = true, HasNftables = true, Commands = ["nft"] };

        Assert.Equal("IPVS", Judge(new LoadBalancerCheck(), facts, NodeRole.Worker, null, "ipvsadm").Measured);
        Assert.Equal("nftables", Judge(new LoadBalancerCheck(), facts, NodeRole.Worker).Measured);
    }

    [Theory]
    [InlineData(null, true, true, Verdict.Ok, "IPVS")]
    [InlineData(null, false, true, Verdict.Ok, "nftables")]
    [InlineData(null, false, false, Verdict.Failed, "none")]
    [InlineData(LoadBalancerKind.Ipvs, true, false, Verdict.Ok, "IPVS")]
    [InlineData(LoadBalancerKind.Ipvs, false, true, Verdict.Failed, "no IPVS")]
    [InlineData(LoadBalancerKind.Nftables, true, true, Verdict.Ok, "nftables")]
    [InlineData(LoadBalancerKind.Nftables, true, false, Verdict.Failed, "none")]
    public void LoadBalancer_EachKernel_IsCheckedForTheRequestedKind(
        LoadBalancerKind? requested,
        bool ipvs,
        bool nftables,
        Verdict expected,
        string measured
    )
    {
        var facts = Samples.Facts(1) with { HasIpvs = ipvs, HasNftables = nftables, Commands = ["ipvsadm", "nft"] };

        var worker = Judge(new LoadBalancerCheck(), facts, NodeRole.Worker, requested);

        Assert.Equal((expected, measured), (worker.Verdict, worker.Measured));
        var master = Judge(new LoadBalancerCheck(), facts, NodeRole.ControlPlane, requested);
        Assert.Equal((Verdict.Ok, false), (master.Verdict, master.IsChecked));
    }

    [Fact]
    public void LoadBalancer_KernelWithoutTheCommand_Fails() =>
        Assert.Equal(
            Verdict.Failed,
            Judge(
                new LoadBalancerCheck(),
                Samples.Facts(1) with
                {
                    HasIpvs = true,
                    HasNftables = true,
                    Commands = [],
                },
                NodeRole.Worker
            ).Verdict
        );
}
