using ClusterPanel.Core.Checks;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Preflight;
using static ClusterPanel.Core.Tests.Preflight.CheckBench;

namespace ClusterPanel.Core.Tests.Preflight;

public sealed class FirewallCheckTests
{
    [Theory]
    [InlineData(NodeRole.ControlPlane, "6443/tcp, 2379-2380/tcp, 10250/tcp, 30000-32767/tcp, 30000-32767/udp, 8472/udp")]
    [InlineData(NodeRole.Worker, "opens 10250/tcp, 30000-32767/tcp, 30000-32767/udp, 8472/udp")]
    public void Firewall_Active_IsAWarningThatNamesItAndWhatIsOpened(NodeRole role, string opened)
    {
        var result = Judge(new FirewallCheck(), Samples.Facts(1) with { Guards = ["firewalld", "SELinux"] }, role);

        Assert.Equal((Verdict.Warning, "firewalld"), (result.Verdict, result.Measured));
        Assert.Contains(opened, result.Fix?.English);
        Assert.Contains("pods (100.64.0.0/10)", result.Fix?.English);
    }

    [Theory]
    [InlineData(null, false)]
    [InlineData(ClusterSpec.OwnNetwork, true)]
    public void Firewall_PodNetworkOfTheUser_LeavesItsPortsToTheUser(string? network, bool says)
    {
        var result = new FirewallCheck().Judge(
            new PreflightSubject(
                Samples.Host(1),
                Samples.Facts(1) with
                {
                    Guards = ["ufw"],
                },
                NodeRole.Worker,
                Samples.Package(),
                new ClusterRequest { CniManifest = network },
                []
            )
        );

        Assert.Equal(says, result.Fix!.English.Contains("Open its ports yourself", StringComparison.Ordinal));
    }
}
