using ClusterPanel.Core.Edits;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.Core.Pki;

namespace ClusterPanel.Core.Tests.Monitoring;

public sealed class VerdictTests
{
    private readonly JudgedCluster _cluster = new();

    [Fact]
    public void Judge_NothingFails_FindsNothing() => Assert.Empty(Remaining(5));

    [Fact]
    public void Judge_PartFailsInOneReading_NamesItAndTheNextRemedyOnlyForItsNode()
    {
        _cluster.Reports(5, "part runtime h5 silent containerd");

        Assert.Equal(["Worker h5: containerd runs, but does not respond. Next, rebuild h5."], Remaining(5));
        Assert.Empty(Remaining(4));
    }

    [Theory]
    [InlineData(1, true)]
    [InlineData(2, true)]
    [InlineData(4, false)]
    public void Judge_TwoMastersHoldTheFloatingIp_CountsOnEveryNodeThatSharesIt(int host, bool remains)
    {
        _cluster.Cluster.Spec = _cluster.Cluster.Spec with { FloatingIp = Samples.FloatingIp };
        _cluster.View = _cluster.View with { Probes = [.. _cluster.View.Probes.Select((p, i) => p with { HoldsFloatingIp = i < 2 })] };

        Assert.Equal(remains, Remaining(host).Any(text => text.Contains("VRRP", StringComparison.Ordinal)));
    }

    [Fact]
    public void Judge_EditBreaksTheNameserver_LeadsToItsRevert()
    {
        var edit = new HandEdit("id", "kubeletconfiguration", "clusterDNS", "clusterDNS is 10.96.0.3") { Nodes = ["h5"] };
        _cluster.View = _cluster.View with { Edits = new([edit], [], _cluster.Now) };
        _cluster.Reports(5, "part pod-resolver h5 address 10.96.0.3 10.96.0.10");

        Assert.Matches("clusterDNS is 10.96.0.3 instead of 10.96.0.10.* by hand.* revert", Assert.Single(Remaining(5)));
    }

    [Fact]
    public void Judge_PodOfAnAddOnFailsOnAWorker_BlamesThatWorkerAndNotTheMasterThatAsked()
    {
        _cluster.Reports(1, "part add-ons h1 pod traefik h5 traefik-x CrashLoopBackOff");
        _cluster.Hosts(h => h with { FailedParts = [.. h.FailedParts.Select(f => f.OnItsNode(_cluster.Cluster.Spec))] });

        Assert.Empty(Remaining(1));
        Assert.StartsWith(
            "The pod traefik-x of the add-on traefik does not work on h5",
            Assert.Single(Remaining(5)),
            StringComparison.Ordinal
        );
    }

    private IEnumerable<string> Remaining(int host) =>
        HealthVerdicts
            .Judge(
                _cluster.Cluster,
                _cluster.View with
                {
                    Report = HealthReport.NotRead,
                },
                [_cluster[host]],
                CertificateLimits.Default,
                _cluster.Now
            )
            .Select(finding => finding.Text.English);
}
