using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Etcd;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.Core.Pki;
using static ClusterPanel.Core.Monitoring.HealthLevel;

namespace ClusterPanel.Core.Tests.Monitoring;

public sealed class HealthJudgeTests
{
    internal const string LastSpare = " One more failure stops the cluster.";
    internal const string H2IsDead = "Master h2 does not respond." + LastSpare;

    private const string QuorumLost =
        "Masters h2, h3 do not respond, so etcd has lost its quorum. Start them, or recover etcd if they are lost.";

    private JudgedCluster _cluster = new();

    [Theory]
    [InlineData("2025-10-28", null)]
    [InlineData("2025-10-29", "Kubernetes 1.31 has had no security patches since 2025-10-28. Upgrade the cluster to get them again.")]
    public void Judge_PatchesOfTheVersionEnd_IsANoteThatLeavesItHealthy(string day, string? note)
    {
        _cluster.Now = DateTimeOffset.Parse($"{day}T12:00Z", System.Globalization.CultureInfo.InvariantCulture);
        _cluster.Pass(1);

        var report = HealthJudge.Judge(_cluster.Cluster, _cluster.View, CertificateLimits.Default, _cluster.Now);

        Assert.Equal((Healthy, note), (report.Level, report.Findings.SingleOrDefault()?.Text.English));
    }

    [Fact]
    public void Judge_MasterDiesAndReturns_IsOneFindingThroughout()
    {
        _cluster.Kill(2);
        var dead = _cluster.Is(Degraded, H2IsDead)!;
        Assert.Equal((Remedy.Replace, Samples.HostId(2), true), (dead.Remedy, dead.HostId, dead.IsHostLost));

        _cluster.Node(2, null);
        _cluster.Unbalance(4, 2);
        _cluster.Pods(SystemWorkloadKind.PodNetwork, 5, 4, "h2");
        _cluster.Hosts(h => h with { Etcd = [h.Etcd[0], Unhealthy(h.Etcd[1]), h.Etcd[2]], Unreachable = [(_cluster[2], "No route.")] });
        _cluster.Is(Degraded, H2IsDead);
        _cluster.Pass(600);
        _cluster.Is(Degraded, H2IsDead);

        _cluster.Pass(5, readsHosts: false);
        _cluster.Probe(2, ApiServerState.Silent);
        Assert.Equal(dead.Key, _cluster.Is(Degraded, "The API server of master h2 does not respond.")!.Key);
        _cluster.Probe(2, ApiServerState.Ready);
        Assert.Equal(dead.Key, _cluster.Is(Degraded, "Master h2 is not Ready.")!.Key);
        _cluster.Node(2, true);
        _cluster.Is(Healthy);
    }

    [Fact]
    public void Judge_FiveMasters_WarnsOfTheNextFailureAfterTheSecond()
    {
        _cluster = new(masters: 5);
        _cluster.Kill(2);
        _cluster.Is(Degraded, "Master h2 does not respond.");
        _cluster.Probe(3, ApiServerState.NotReady, etcd: false);
        _cluster.Is(Degraded, H2IsDead, "etcd does not work on master h3." + LastSpare);
    }

    [Fact]
    public void Judge_TwoOfThreeMastersDie_IsDownWithOneFindingUntilTheApiWorks()
    {
        _cluster.Kill(2, 3);
        var outage = _cluster.Is(Down, QuorumLost)!;
        Assert.Equal(Remedy.RecoverEtcd, outage.Remedy);
        _cluster.Probe(1, ApiServerState.NotReady, etcd: false);
        _cluster.View = _cluster.View with { Error = "Timeout." };
        _cluster.Pass(600);
        _cluster.Is(Down, QuorumLost);

        _cluster.Probe(2, ApiServerState.Silent, etcd: false);
        Assert.Equal(outage.Key, _cluster.Is(Down, "etcd has lost its quorum: it does not work on h1, h2, h3.")!.Key);
        _cluster.Probe(1, ApiServerState.NotReady);
        _cluster.Probe(2, ApiServerState.Silent);
        Assert.Equal(outage.Key, _cluster.Is(Down, "No API server is ready on h1, h2, h3.")!.Key);
    }

    [Fact]
    public void Judge_EtcdWorksAlthoughTwoMastersSeemDead_IsNotDown()
    {
        _cluster.Kill(2, 3);
        _cluster.Pass(3);
        _cluster.Is(Degraded, H2IsDead, "Master h3 does not respond." + LastSpare);
    }

    [Fact]
    public void Judge_WorkerSeesThatTheOnlyMasterIsDead_IsDown()
    {
        _cluster = new(masters: 1);
        _cluster.Kill(1);
        _cluster.Is(Down, "Master h1 does not respond, and the cluster has no other. Start it.");
    }

    [Theory]
    [InlineData(ApiServerState.Unknown, "or a node that could check the API. The cluster may still work.")]
    [InlineData(ApiServerState.Ready, "but the API responds to other nodes.")]
    public void Judge_PanelReachesNoMaster_IsUnknown(ApiServerState witnessed, string text)
    {
        _cluster.Lose(witnessed, 1, 2, 3);
        _cluster.Hosts(h => h with { Etcd = [], Unreachable = [.. _cluster.Cluster.Spec.Members.Select(m => (m, "No route."))] });
        _cluster.Is(Unknown, $"The panel cannot reach h1, h2, h3, {text} {_cluster.View.Probes[0].Error!.Reason}");
    }

    [Fact]
    public void Judge_WorkerIsUnreachable_LowersTheHealthOnceItsNodeAgrees()
    {
        _cluster.Hosts(h => h with { Unreachable = [(_cluster[4], "No route.")], MayBeOff = [_cluster[4].HostId] });
        _cluster.Is(Healthy, "The panel cannot read worker h4. No route.");
        _cluster.Node(4, null);
        _cluster.Pods(SystemWorkloadKind.Dns, 2, 0, "h4");
        _cluster.Is(Degraded, "Worker h4 does not respond. No pod of the cluster's DNS is ready without it.");
    }

    [Fact]
    public void Judge_ReadingsStop_IsUnknown()
    {
        var last = _cluster.Now;
        _cluster.Now += HealthJudge.MaxAge + TimeSpan.FromSeconds(1);
        _cluster.Is(Unknown, "The panel has not been able to read the cluster for more than 3 minutes.");
        Assert.Equal(last, _cluster.View.Report.ReadAt);
    }

    [Fact]
    public void Judge_NodesCannotBeRead_IsUnknownIfItLasts()
    {
        _cluster.View = _cluster.View with { Error = "Unauthorized." };
        _cluster.Is(Healthy);
        _cluster.Pass(20);
        _cluster.Is(Unknown, "The API is ready, but the panel cannot read the nodes. Unauthorized.");
    }

    [Fact]
    public void Judge_PanelHasJustStarted_IsNotGreenBeforeItKnows()
    {
        var all = _cluster.View with { Report = HealthReport.NotRead };
        foreach (
            var part in new[]
            {
                ClusterView.Nothing,
                all with
                {
                    State = null,
                },
                all with
                {
                    Probes = [all.Probes[0]],
                },
                all with
                {
                    Health = null,
                },
            }
        )
        {
            _cluster.View = part;
            _cluster.Is(Unknown);
        }

        _cluster.View = all;
        _cluster.Pods(SystemWorkloadKind.Dns, 2, 0);
        _cluster.Is(Unknown);
        _cluster.Kill(2);
        _cluster.Is(Degraded, H2IsDead);
    }

    [Fact]
    public void Judge_KubeletIsStopped_NamesTheUnitAndOffersARepair()
    {
        _cluster.Hosts(h => h with { Drift = [new(_cluster[4], ["The unit kubelet.service is inactive."])] });
        var first = _cluster.Is(Degraded, "Worker h4: The unit kubelet.service is inactive.")!;
        _cluster.Node(4, null);
        var later = _cluster.Is(Degraded, "Worker h4 is not Ready. The unit kubelet.service is inactive.")!;
        Assert.Equal((first.Key, Remedy.Repair, false), (later.Key, later.Remedy, later.IsHostLost));
    }

    [Fact]
    public void Judge_EtcdIsFullAndANodeHasPressure_NamesTheAlarmFirstAndNoLostQuorum()
    {
        _cluster.Node(1, true, NodeTroubles.DiskPressure | NodeTroubles.MemoryPressure);
        Array.ForEach([1, 2, 3], h => _cluster.Probe(h, ApiServerState.Ready, etcd: false));
        _cluster.Hosts(h => h with { Etcd = [Samples.Etcd(_cluster[1], true, new EtcdAlarm(EtcdAlarm.NoSpace, "1a")), .. h.Etcd.Skip(1)] });

        var alarm = _cluster.Is(
            Down,
            EtcdConcern.Of(_cluster.Cluster.Spec, _cluster.View.Health!)[0].Text.English,
            "Master h1 reports too little memory (MemoryPressure), too little disk space (DiskPressure)."
        );

        Assert.Equal(Remedy.FreeSpace, alarm!.Remedy);
    }

    [Fact]
    public void Judge_EtcdHasADeadStranger_CountsItForTheQuorum()
    {
        const string Stranger = "etcd has a member at https://10.0.0.19:2380 that is not one of the masters.";
        _cluster.Hosts(h => h with { Etcd = [.. h.Etcd, Unhealthy(Samples.Etcd(Samples.Member(9, NodeRole.ControlPlane)))] });
        _cluster.Is(Degraded, Stranger);
        _cluster.Kill(2);
        _cluster.Is(Down, "etcd has lost its quorum: it does not work on h2.", Stranger);
    }

    [Fact]
    public void Judge_LoadBalancerFails_NamesTheWorker()
    {
        _cluster.Unbalance(4, 2);
        _cluster.Is(
            Degraded,
            "The load balancer on h4 cannot reach the running API server on h2. Check the network and the firewall for port 6443."
        );
        _cluster.Hosts(h => h with { Balancers = [h.Balancers[0] with { Age = TimeSpan.FromMinutes(1) }] });
        _cluster.Is(Degraded, "The load balancer on h4 no longer checks the masters.");
    }

    [Theory]
    [InlineData(SystemWorkloadKind.Dns, "The cluster's DNS")]
    [InlineData(SystemWorkloadKind.PodNetwork, "The pod network")]
    [InlineData(SystemWorkloadKind.KubeProxy, "kube-proxy")]
    public void Judge_SystemPodIsNotReady_CountsAfterAMinute(SystemWorkloadKind kind, string name)
    {
        _cluster.Pods(kind, 2, 1, "h4");
        _cluster.Is(Healthy);
        _cluster.Pass(60);
        _cluster.Is(Degraded, $"{name} has 1 of 2 pods ready. It fails on h4.");
    }

    [Fact]
    public void Judge_PodsCannotBeReadOnce_DoesNotEndTheirAlarm()
    {
        const string NoDns = "The cluster's DNS has 0 of 2 pods ready.";
        _cluster.Pods(SystemWorkloadKind.Dns, 2, 0);
        _cluster.Is(Healthy);
        _cluster.Pass(60);
        _cluster.Is(Degraded, NoDns);
        _cluster.View = _cluster.View with { State = _cluster.View.State! with { Workloads = null } };
        _cluster.Is(Degraded, NoDns);
        _cluster.Pods(SystemWorkloadKind.Dns, 2, 0);
        _cluster.Is(Degraded, NoDns);
    }

    [Fact]
    public void Judge_ProbeSaysNothing_IsUnknown()
    {
        _cluster.Probe(2, ApiServerState.Unknown);
        _cluster.Is(Unknown, "Master h2 cannot check its API server. Check that curl works there.");
    }

    [Theory]
    [InlineData(2, "Master")]
    [InlineData(4, "Worker")]
    public void Judge_NodeRefusesThePanel_IsNotDeadAndRecoversWithItsNode(int host, string role)
    {
        _cluster.Hosts(h => h with { Unreachable = [(_cluster[host], "Refused.")] });
        _cluster.Node(host, false);
        Assert.Equal(Remedy.CheckAccess, _cluster.Is(Degraded, $"{role} h{host} is not Ready. Refused.")!.Remedy);
        _cluster.Node(host, true);
        _cluster.Is(Healthy, $"The panel cannot read {role.ToLowerInvariant()} h{host}. Refused.");
    }

    [Fact]
    public void Judge_DriftedNodeRefusesThePanel_HasNotRecovered()
    {
        _cluster.Hosts(h => h with { Drift = [new(_cluster[4], ["No load balancer."])] });
        _cluster.Is(Degraded, "Worker h4: No load balancer.");
        _cluster.Hosts(h => h with { Drift = [], Unreachable = [(_cluster[4], "Refused.")] });
        _cluster.Is(Degraded, "The panel cannot read worker h4. Refused.");
        _cluster.Pass(600);
        _cluster.Is(Degraded, "The panel cannot read worker h4. Refused.");
    }

    [Fact]
    public void Judge_OnlyMasterHasNoKubelet_OffersARepair()
    {
        _cluster = new(masters: 1);
        _cluster.Probe(1, ApiServerState.Silent);
        _cluster.Hosts(h => h with { Drift = [new(_cluster[1], ["No kubelet."])] });
        Assert.Equal(Remedy.Repair, _cluster.Is(Down, "No API server is ready on h1. Master h1: No kubelet.")!.Remedy);
    }

    [Fact]
    public void Judge_UnhealthyEtcdCannotBeRead_IsUnknown()
    {
        _cluster.Probe(1, ApiServerState.Ready, etcd: false);
        _cluster.Hosts(h => h with { Etcd = [], EtcdError = "No etcdctl." });
        _cluster.Is(Healthy);
        _cluster.Pass(30);
        _cluster.Is(Unknown, "The panel cannot read the members and alarms of etcd. No etcdctl.");
    }

    [Fact]
    public void Judge_ReadingMissesAnAlarm_StaysDownUntilEtcdIsHealthy()
    {
        _cluster = new(masters: 1);
        var member = Samples.Etcd(_cluster[1]) with { SizeBytes = 1 };
        _cluster.Hosts(h => h with { Etcd = [Samples.Etcd(_cluster[1], true, new EtcdAlarm(EtcdAlarm.NoSpace, "1a"))] });
        var full = EtcdConcern.Of(_cluster.Cluster.Spec, _cluster.View.Health!)[0].Text.English;
        _cluster.Is(Down, full);

        _cluster.Hosts(h => h with { Etcd = [member with { SizeBytes = null }] });
        _cluster.Is(Down, full);
        _cluster.Hosts(h => h with { Etcd = [member] });
        _cluster.Probe(1, ApiServerState.Ready, etcd: false);
        _cluster.Is(Down, full);
        _cluster.Probe(1, ApiServerState.Ready);
        _cluster.Is(Healthy);
    }

    [Fact]
    public void Judge_FirstReadingsMissAnAlarm_IsNeverGreenAndKeepsItsKey()
    {
        _cluster.View = _cluster.View with { Report = HealthReport.NotRead };
        _cluster.Pass(1, readsHosts: false);
        Array.ForEach([1, 2, 3], h => _cluster.Probe(h, ApiServerState.Ready, etcd: false));
        _cluster.Is(Unknown);

        _cluster.Pass(5);
        var first = _cluster.Is(Down, HealthMessages.EtcdUnhealthy.English)!;
        _cluster.Hosts(h => h with { Etcd = [Samples.Etcd(_cluster[1], true, new EtcdAlarm(EtcdAlarm.NoSpace, "1a")), .. h.Etcd.Skip(1)] });

        Assert.Equal(first.Key, _cluster.Is(Down, EtcdConcern.Of(_cluster.Cluster.Spec, _cluster.View.Health!)[0].Text.English)!.Key);
    }

    [Fact]
    public void Judge_OwnPodNetworkIsMissing_SaysSoOnceForAllNodes()
    {
        _cluster.Cluster.Spec = _cluster.Cluster.Spec with { CniManifest = ClusterSpec.OwnNetwork };
        Array.ForEach([1, 2, 3, 4, 5], h => _cluster.Node(h, false));
        _cluster.Is(Degraded, MonitoringMessages.PodNetworkMissing(_cluster.Cluster.Spec).English);
    }

    [Theory]
    [InlineData(3, Healthy, "expires on 2026-01-05 UTC")]
    [InlineData(-1, Degraded, "expired on 2026-01-01 UTC")]
    public void Judge_CertificatesEnd_AreOneFindingWithTheNodesName(int days, HealthLevel level, string end)
    {
        const string File = "/etc/kubernetes/pki/apiserver.crt";
        NodeCertificate On(int host, int left) =>
            new(Samples.HostId(host), "inventory", File, false, "", "", [], default, Samples.Now.AddDays(left));
        _cluster.View = _cluster.View with { Certificates = new([On(1, 20), On(2, days), On(3, 400), On(9, -5)], [], _cluster.Now) };

        var finding = _cluster.Is(level, $"h2: the certificate in {File} {end}. In all, 2 certificates need to be renewed.")!;

        Assert.Equal((HealthFinding.CertificatesKey, Remedy.RenewCertificates), (finding.Key, finding.Remedy));
    }

    private static EtcdMemberState Unhealthy(EtcdMemberState state) => state with { Member = state.Member with { Healthy = false } };
}
