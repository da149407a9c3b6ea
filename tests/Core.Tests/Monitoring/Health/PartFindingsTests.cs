using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.Core.Steps;
using static ClusterPanel.Core.Monitoring.HealthLevel;

namespace ClusterPanel.Core.Tests.Monitoring;

public sealed class PartFindingsTests
{
    private const string Hangs = "containerd runs, but does not respond.";
    private const string Keys = "/etc/kubernetes/clusterpanel/encrypt-secrets.yaml";

    private readonly JudgedCluster _cluster = new();

    [Theory]
    [InlineData(5, "runtime h5 silent containerd", "Worker h5: " + Hangs, Remedy.Repair)]
    [InlineData(
        4,
        "disk h4 full /var/lib/kubelet",
        "Worker h4: The disk of /var/lib/kubelet has no space or no inodes left.",
        Remedy.Diagnose
    )]
    [InlineData(
        2,
        "images h2 missing pause:3 shop:1",
        "Master h2: Images that new pods need are gone, among them pause:3, shop:1.",
        Remedy.Repair
    )]
    [InlineData(1, "add-ons h1 missing traefik DaemonSet traefik", "The add-on traefik lacks its DaemonSet traefik.", Remedy.Repair)]
    public void Judge_PartFailsInTwoReadings_NamesItWithItsMildestRemedy(int host, string line, string text, Remedy remedy)
    {
        Lasts(host, $"part {line}");

        var finding = _cluster.Is(Degraded, text)!;

        Assert.Equal((remedy, _cluster[host].HostId), (finding.Remedy, finding.HostId));
    }

    [Fact]
    public void Judge_SlowHostKeepsItsOneBadReading_StaysHealthy()
    {
        _cluster.Reports(5, "part runtime h5 silent containerd");
        _cluster.Is(Healthy);

        _cluster.Pass(30, readsHosts: false);
        _cluster.Hosts(h => h with { BeganAt = _cluster.Now, ReadAt = _cluster.Now });

        _cluster.Is(Healthy);
    }

    [Fact]
    public void Judge_RuntimeHangs_OmitsWhatFollowsFromIt()
    {
        Lasts(5, "part kubelet h5 unhealthy", "part runtime h5 silent containerd");

        _cluster.Is(Degraded, "Worker h5: " + Hangs);
    }

    [Fact]
    public void Judge_HostAccusesAnotherNode_IgnoresIt()
    {
        Lasts(4, "part runtime h5 silent containerd");

        _cluster.Is(Healthy);
    }

    [Fact]
    public void Judge_NodeIsNotReadyBecauseItsRuntimeHangs_OffersARebuildOnlyAfterAFailedRepair()
    {
        var text = $"Worker h5 is not Ready. {Hangs}";
        Lasts(5, "part runtime h5 silent containerd");
        _cluster.Node(5, ready: false);
        Assert.Equal(Remedy.Repair, _cluster.Is(Degraded, text)!.Remedy);

        _cluster.Run(DeploymentKind.RepairNodes, new StartNodeServices(), 5);
        _cluster.Is(Degraded, text);
        _cluster.End(DeploymentStatus.Failed);
        Assert.Equal(Remedy.Rebuild, _cluster.Is(Degraded, text)!.Remedy);

        _cluster.View = _cluster.View with { Deployment = null };
        Assert.Equal(Remedy.Rebuild, _cluster.Is(Degraded, text)!.Remedy);
    }

    [Fact]
    public void Judge_PartFailsAfterAnEarlierRepairHasFailed_OffersARepair()
    {
        _cluster.Run(DeploymentKind.RepairNodes, new StartNodeServices(), 5);
        _cluster.End(DeploymentStatus.Failed);
        _cluster.Pass(1);

        Lasts(5, "part runtime h5 silent containerd");

        Assert.Equal(Remedy.Repair, _cluster.Is(Degraded, "Worker h5: " + Hangs)!.Remedy);
    }

    [Fact]
    public void Judge_ApiServerHasAnotherKey_NamesTheFileAndNotTheSymptom()
    {
        Lasts(3, "part control-plane h3 unhealthy kube-apiserver", $"part master-files h3 keys {Keys}");
        _cluster.Probe(3, ApiServerState.NotReady);

        var finding = _cluster.Is(
            Degraded,
            $"The API server of master h3 is not ready. The API server cannot decrypt Secrets with the keys in {Keys}."
        );

        Assert.Equal(Remedy.Repair, finding!.Remedy);
    }

    [Fact]
    public void Judge_GatewayIpIsClosed_BlamesOnlyItsHolder()
    {
        _cluster.Cluster.Spec = _cluster.Cluster.Spec with { GatewayIp = "10.0.0.101" };
        _cluster.Hosts(h => h with { GatewayIpHolders = [_cluster[4]] });
        Lasts(4, "part gateway-ip h5 address 10.0.0.101 80 443");
        _cluster.Is(Healthy);

        Lasts(5, "part gateway-ip h4 address 10.0.0.101 80 443", "part gateway-ip h4 node 80 443");

        _cluster.Is(
            Degraded,
            "Worker h4: It holds the gateway IP 10.0.0.101, but other machines get no answer there on these ports: 80, 443. "
                + "Look for a rule that drops or redirects them."
        );
    }

    [Fact]
    public void Judge_EtcdStallsAgainAndAgain_IsOneFindingUntilItHasBeenCalm()
    {
        const string Text =
            "etcd on master h2 is slow or unsteady: it stalls for seconds, and then continues. "
            + "Look at the latency of its disk, and at the load of its host.";
        Stall();
        Stall();
        _cluster.Is(Healthy);

        for (var i = 0; i < 20; i++)
        {
            Stall();
            Assert.Equal(Remedy.Diagnose, _cluster.Is(Degraded, Text)!.Remedy);
        }

        _cluster.Pass(120);
        _cluster.Is(Healthy);
    }

    [Fact]
    public void After_EtcdHangsForAMinute_IsAFailureAndNoStall()
    {
        var probe = _cluster.View.Probes[1];

        var hanging = EtcdStalls.None.After(probe with { IsEtcdSlow = true, IsEtcdHealthy = null }, probe.BeganAt);

        Assert.Empty(hanging.After(probe, probe.BeganAt.AddMinutes(1)).Ends);
    }

    [Fact]
    public void Judge_LastTestHasFailed_StaysDegraded()
    {
        _cluster.View = _cluster.View with { FailedTest = new(Samples.DeploymentId, "Packets are lost.") };

        Assert.Equal(Remedy.TestCluster, _cluster.Is(Degraded, "The last test of the cluster has failed. Packets are lost.")!.Remedy);
    }

    private void Lasts(int host, params string[] lines)
    {
        _cluster.Reports(host, lines);
        _cluster.Is(Healthy);
        _cluster.Pass(30);
    }

    private void Stall()
    {
        _cluster.Pass(25);
        var probe = _cluster.View.Probes[1];
        var stalled = probe with { Stalls = probe.Stalls.After(probe with { IsEtcdSlow = true }, _cluster.Now) };
        _cluster.View = _cluster.View with { Probes = [.. _cluster.View.Probes.Select(p => p == probe ? stalled : p)] };
    }
}
