using ClusterPanel.Core.Checks;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Preflight;

namespace ClusterPanel.Core.Tests.Preflight;

public sealed class RangesCheckTests
{
    // The nameservers of a large cloud are in the default Pod CIDR.
    [Fact]
    public void Judge_NameserverAndRouteInTheRanges_IsAWarningThatNamesBoth()
    {
        var result = Judge(
            new NetworkReading
            {
                Nameservers = ["100.100.2.136", "fd00::1"],
                Routes = [new("10.96.0.0/24", "eth0"), new("10.103.97.2", "")],
            }
        );

        Assert.Equal((Verdict.Warning, "nameserver 100.100.2.136"), (result.Verdict, result.Measured));
        Assert.Contains("nameserver 100.100.2.136 conflicts with the Pod CIDR", result.Fix?.English, StringComparison.Ordinal);
        Assert.Contains("route 10.96.0.0/24 conflicts with the Service CIDR", result.Fix?.English, StringComparison.Ordinal);
        Assert.Contains("route 10.103.97.2 conflicts with the virtual IP", result.Fix?.English, StringComparison.Ordinal);
    }

    [Fact]
    public void Judge_RouteOfAnEarlierCluster_IsLeftToTheCheckOfInterfaces() =>
        Assert.Equal(Verdict.Ok, Judge(new NetworkReading { Routes = [new("100.64.1.0/24", "flannel.1")] }).Verdict);

    // A VPN with addresses of the default Pod CIDR. The plan would refuse the host.
    [Theory]
    [InlineData("tailscale0 100.101.102.103/32", Verdict.Failed)]
    [InlineData("lo 10.103.97.2/32", Verdict.Warning)]
    [InlineData("kube-ipvs0 10.96.0.1/32", Verdict.Ok)]
    [InlineData("docker0 172.17.0.1/16", Verdict.Ok)]
    public void Judge_AddressOfTheHostItself_IsFoundWithoutARoute(string address, Verdict expected) =>
        Assert.Equal(expected, Judge(new NetworkReading(), address).Verdict);

    private static Finding Judge(NetworkReading network, params string[] addresses) =>
        new RangesCheck().Judge(
            new PreflightSubject(
                Samples.Host(1),
                Samples.Facts(1) with
                {
                    Addresses = [.. Samples.Facts(1).Addresses, .. addresses],
                },
                NodeRole.Worker,
                Samples.Package(),
                new ClusterRequest(),
                []
            )
            {
                Network = network,
            }
        );
}
