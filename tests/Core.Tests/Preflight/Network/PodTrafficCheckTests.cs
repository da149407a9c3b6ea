using ClusterPanel.Core.Checks;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Preflight;

namespace ClusterPanel.Core.Tests.Preflight;

public sealed class PodTrafficCheckTests
{
    [Fact]
    public void Judge_HostDropsForwardedPackets_IsAWarning()
    {
        var result = Judge("eth0", new NetworkReading { DropsForwarded = true });

        Assert.Equal((Verdict.Warning, "FORWARD DROP"), (result.Verdict, result.Measured));
    }

    [Fact]
    public void Judge_OwnersTableDropsForwardedPackets_IsAWarningThatNamesIt()
    {
        var result = Judge("eth0", new NetworkReading { DroppingTables = ["inet filter"] });

        Assert.Equal((Verdict.Warning, "inet filter"), (result.Verdict, result.Measured));
        Assert.Contains("from and to pods (100.64.0.0/10)", result.Fix?.English, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("eth0", "eth0", Verdict.Ok)]
    [InlineData("eth1", "eth0", Verdict.Warning)]
    [InlineData("eth1", "eth1", Verdict.Ok)]
    [InlineData("", "eth0", Verdict.Ok)]
    public void Judge_StrictFilter_IsAWarningIfRepliesLeaveByAnotherInterface(string defaultRoute, string strict, Verdict expected) =>
        Assert.Equal(expected, Judge(defaultRoute, new NetworkReading { StrictInterfaces = [strict] }).Verdict);

    [Fact]
    public void Judge_StrictFilter_CanBeFixedAndUndone()
    {
        var fix = Assert.Single(Judge("eth1", new NetworkReading { StrictInterfaces = ["eth0"] }).Commands);

        Assert.Equal(
            "echo net/ipv4/conf/eth0/rp_filter=2 > /etc/sysctl.d/zz-clusterpanel-eth0.conf\necho 2 > /proc/sys/net/ipv4/conf/eth0/rp_filter",
            fix.Script
        );
        Assert.Equal("rm -f /etc/sysctl.d/zz-clusterpanel-eth0.conf\necho 1 > /proc/sys/net/ipv4/conf/eth0/rp_filter", fix.Undo);
        Assert.Contains(fix, new PodTrafficCheck().Fixes(Samples.Host(1), Samples.Facts(1)));
    }

    // The node's address is on eth0.
    private static Finding Judge(string defaultRoute, NetworkReading network) =>
        new PodTrafficCheck().Judge(
            new PreflightSubject(
                Samples.Host(1),
                Samples.Facts(1) with
                {
                    DefaultInterface = defaultRoute,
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
