using ClusterPanel.Core.Checks;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Preflight;

namespace ClusterPanel.Core.Tests.Preflight;

public sealed class KubeProxyCheckTests
{
    [Theory]
    [InlineData(KubeProxyMode.Iptables, "3.10.0-1160.el7.x86_64", false, false, Verdict.Ok, "iptables")]
    [InlineData(KubeProxyMode.Nftables, "5.13.0", false, true, Verdict.Ok, "nftables")]
    [InlineData(KubeProxyMode.Nftables, "6.1.0-28-amd64", false, false, Verdict.Failed, "no nftables")]
    [InlineData(KubeProxyMode.Nftables, "5.10.0-33-amd64", true, true, Verdict.Failed, "Linux 5.10.0-33-amd64")]
    [InlineData(KubeProxyMode.Nftables, "unknown", false, true, Verdict.Ok, "nftables")]
    [InlineData(KubeProxyMode.Ipvs, "6.1.0-28-amd64", true, false, Verdict.Ok, "IPVS")]
    [InlineData(KubeProxyMode.Ipvs, "6.1.0-28-amd64", false, true, Verdict.Failed, "no IPVS")]
    public void Judge_EachMode_NeedsItsKernel(
        KubeProxyMode mode,
        string kernel,
        bool ipvs,
        bool nftables,
        Verdict expected,
        string measured
    )
    {
        var facts = Samples.Facts(1) with { Kernel = kernel, HasIpvs = ipvs, HasNftables = nftables };

        var result = Judge(facts, mode);

        Assert.Equal((expected, measured), (result.Verdict, result.Measured));
        Assert.Equal(expected == Verdict.Ok, result.Fix is null);
    }

    [Fact]
    public void Judge_HostWithoutNft_IsLeftToKubeProxy() =>
        Assert.Equal(Verdict.Ok, Judge(Samples.Facts(1) with { HasNftables = false, Commands = [] }, KubeProxyMode.Nftables).Verdict);

    [Theory]
    [InlineData("v1.34.0", KubeProxyMode.Ipvs, "")]
    [InlineData("v1.35.0", KubeProxyMode.Ipvs, "kube-proxy's mode IPVS is deprecated: Kubernetes 1.40 turns it off")]
    [InlineData("v1.35.0", KubeProxyMode.Iptables, "")]
    [InlineData("v1.35.0", KubeProxyMode.Nftables, "h5: the load balancer uses IPVS.")]
    public void Warnings_EachMode_NameWhatEndsOrBreaks(string version, KubeProxyMode mode, string expected)
    {
        var warnings = KubeProxyCheck.Warnings(Samples.Spec(version) with { KubeProxyMode = mode }).ToList();

        Assert.Equal(expected.Length > 0 ? 1 : 0, warnings.Count);
        Assert.All(warnings, w => Assert.StartsWith(expected, w.English, StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("4.15.0-213-generic", Verdict.Failed)]
    [InlineData("4.18.0-553.el8_10.x86_64", Verdict.Ok)]
    public void LoadBalancer_OnlyNftables_NeedsAKernelWhereItWorksNextToIptables(string kernel, Verdict expected) =>
        Assert.Equal(expected, new LoadBalancerCheck().Judge(Subject(Samples.Facts(1) with { Kernel = kernel }, default)).Verdict);

    private static Finding Judge(HostFacts facts, KubeProxyMode mode) => new KubeProxyCheck().Judge(Subject(facts, mode));

    private static PreflightSubject Subject(HostFacts facts, KubeProxyMode mode) =>
        new(
            Samples.Host(1),
            facts,
            NodeRole.Worker,
            Samples.Package(Samples.NewVersion),
            new ClusterRequest { Settings = new() { KubeProxyMode = mode } },
            []
        );
}
