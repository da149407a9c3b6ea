using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Etcd;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.Core.Steps;
using static ClusterPanel.Core.Monitoring.HealthLevel;
using static ClusterPanel.Core.Tests.Monitoring.HealthJudgeTests;

namespace ClusterPanel.Core.Tests.Monitoring;

public sealed class PlannedWorkTests
{
    private const string WorkOnH1 = "A deployment is working on h1.";
    private const string OutageOnH1 = "The API is unavailable, as planned, while a deployment works on h1.";

    private JudgedCluster _cluster = new();

    [Fact]
    public void Judge_UpgradeRestartsAMaster_AlarmsOnlyIfItStaysAway()
    {
        _cluster.Run(DeploymentKind.UpgradeCluster, new UpgradeControlPlane(), 1);
        _cluster.Probe(1, ApiServerState.Silent);
        _cluster.Hosts(h => h with { Drift = [new(_cluster[4], ["Its load balancer lists two masters."])] });
        _cluster.Pass(300);
        _cluster.Is(Healthy, WorkOnH1);

        _cluster.End();
        _cluster.Run(DeploymentKind.ChangeNodeLabels, new SetNodeLabels(), 4);
        _cluster.Is(Healthy, WorkOnH1);
        _cluster.Pass(30);
        _cluster.Is(Degraded, "The API server of master h1 does not respond.");
    }

    [Fact]
    public void Judge_AnotherMasterDiesDuringAnUpgrade_Alarms()
    {
        _cluster.Run(DeploymentKind.UpgradeCluster, new UpgradeControlPlane(), 1);
        _cluster.Kill(2);
        _cluster.Is(Degraded, H2IsDead);
        _cluster.Probe(1, ApiServerState.Silent, etcd: false);
        _cluster.Is(Down, "etcd has lost its quorum: it does not work on h1, h2.");
    }

    [Fact]
    public void Judge_MasterFailsInAStepThatRestartsNothing_Alarms()
    {
        _cluster.Run(DeploymentKind.UpgradeCluster, new SendPackage(), 2);
        _cluster.Node(2, false);
        _cluster.Is(Degraded, "Master h2 is not Ready.");
    }

    [Fact]
    public void Judge_HostIsOff_OnlyMaintenanceExplainsIt()
    {
        _cluster.Run(DeploymentKind.MaintainNodes, new RestartHost(), 2);
        _cluster.Kill(2);
        _cluster.Is(Healthy, "A deployment is working on h2.");
        _cluster.Run(DeploymentKind.UpgradeCluster, new UpgradeNode(), 2);
        _cluster.Is(Degraded, H2IsDead);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    public void Judge_TooFewMastersForARestart_StatesTheOutageAndEndsNoAlarm(int masters)
    {
        _cluster = new(masters);
        _cluster.Node(3, false);
        _cluster.Is(Degraded, "Worker h3 is not Ready.");
        _cluster.Run(DeploymentKind.UpgradeCluster, new UpgradeControlPlane(), 1);
        _cluster.Probe(masters, ApiServerState.NotReady, etcd: false);
        _cluster.Probe(1, ApiServerState.Silent, etcd: false);
        _cluster.Is(Degraded, "Worker h3 is not Ready.", OutageOnH1);
    }

    [Fact]
    public void Judge_OnlyNodeIsRestarted_RaisesNoAlarm()
    {
        _cluster = new(masters: 1, workers: 0);
        _cluster.Run(DeploymentKind.MaintainNodes, new RestartHost(), 1);
        _cluster.Lose(ApiServerState.Unknown, 1);
        Assert.Equal(HealthFinding.PlannedOutageKey, _cluster.Is(Healthy, OutageOnH1)!.Key);
    }

    [Theory]
    [InlineData(3)]
    [InlineData(5)]
    public void Judge_NodeIsAdded_IgnoresReadingsFromBeforeItsJoin(int host)
    {
        var nodes = _cluster.View.State!.Nodes;
        BeginToAdd(host);
        _cluster.Is(Healthy);

        _cluster.End();
        _cluster.Is(Healthy);
        _cluster.Nodes(nodes);
        _cluster.Pass(100, readsHosts: false);
        _cluster.Is(Healthy);
    }

    [Fact]
    public void Judge_AddingFails_NamesTheStoppedChangeWithoutAnAlarm()
    {
        BeginToAdd(5);
        _cluster.End(DeploymentStatus.Failed);
        _cluster.Pass(60);
        _cluster.Is(Healthy, "Worker h5: Not joined.", "The deployment \"Add nodes\" failed, so its change is incomplete.");
    }

    [Theory]
    [InlineData(DeploymentKind.Restore, "Master h2 does not respond.")]
    [InlineData(DeploymentKind.ReplaceMaster, HealthJudgeTests.H2IsDead)]
    public void Judge_DeadMasterLeaves_WarnsOfTheQuorumUnlessARestoreMakesANewOne(DeploymentKind kind, string finding)
    {
        var spec = _cluster.Cluster.Spec;
        var after = spec with { Members = [.. spec.Members.Except([_cluster[2]])], NotCleaned = [_cluster[2]] };
        _cluster.Run(kind, new VerifyNode(), 1, after);

        _cluster.Kill(2);

        _cluster.Is(Degraded, finding);
    }

    [Fact]
    public void Judge_MasterIsRemoved_RaisesNoAlarm()
    {
        var after = _cluster.Cluster.Spec with { Members = [.. _cluster.Cluster.Spec.Members.Except([_cluster[2]])] };
        _cluster.Run(DeploymentKind.RemoveNodes, new RemoveEtcdMember(), 2, after);
        _cluster.Probe(2, ApiServerState.Silent, etcd: false);
        _cluster.Is(Healthy);

        _cluster.End();
        _cluster.Cluster.Spec = after;
        _cluster.Pass(5, readsHosts: false);
        _cluster.Is(Healthy);
    }

    [Fact]
    public void Judge_RepairBegins_DoesNotEndTheAlarm()
    {
        _cluster.Node(4, null);
        _cluster.Is(Degraded, "Worker h4 is not Ready.");
        _cluster.Run(DeploymentKind.RepairNodes, new RegisterNode(), 4);
        _cluster.Is(Degraded, "Worker h4 is not Ready.");
    }

    [Fact]
    public void Judge_AddOnRollsOut_RaisesNoAlarm()
    {
        _cluster.Run(DeploymentKind.ApplyAddOns, new ApplyAddOn(), 1);
        _cluster.Pods(SystemWorkloadKind.PodNetwork, 5, 4, "h4");
        _cluster.Node(4, true, NodeTroubles.NetworkUnavailable);
        _cluster.Is(Healthy);
        _cluster.Pass(600);
        _cluster.Is(Healthy);
    }

    [Fact]
    public void Judge_NoDnsDuringADeployment_AlarmsAfterFiveMinutes()
    {
        _cluster.Run(DeploymentKind.ApplyAddOns, new ApplyAddOn(), 1);
        _cluster.Pods(SystemWorkloadKind.Dns, 2, 0);
        _cluster.Is(Healthy);
        _cluster.Pass(300);
        _cluster.Is(Degraded, "The cluster's DNS has 0 of 2 pods ready.");
    }

    [Fact]
    public void Judge_DeploymentResumes_KeepsAnAlarmFromItsPause()
    {
        _cluster.Run(DeploymentKind.UpgradeCluster, new SendPackage(), 1);
        _cluster.End(DeploymentStatus.Waiting);
        _cluster.Pass(600);
        _cluster.Hosts(h => h with { Drift = [new(_cluster[4], ["No kubelet."])] });
        _cluster.Is(Degraded, "Worker h4: No kubelet.");
        _cluster.View.Deployment!.Deployment.Status = DeploymentStatus.Running;
        _cluster.Pass(5);
        _cluster.Is(Degraded, "Worker h4: No kubelet.");
    }

    [Fact]
    public void Judge_FullEtcdIsRestarted_StaysDownUntilItIsReadAgain()
    {
        _cluster = new(masters: 1);
        _cluster.Hosts(h => h with { Etcd = [Samples.Etcd(_cluster[1], true, new EtcdAlarm(EtcdAlarm.NoSpace, "1a"))] });
        var full = EtcdConcern.Of(_cluster.Cluster.Spec, _cluster.View.Health!)[0].Text.English;
        _cluster.Is(Down, full);
        _cluster.Run(DeploymentKind.ChangeEtcdQuota, new SetEtcdQuota(), 1);
        _cluster.Probe(1, ApiServerState.NotReady, etcd: false);
        _cluster.Hosts(h => h with { Etcd = [] });
        _cluster.Is(Down, full, OutageOnH1);
        _cluster.Probe(1, ApiServerState.Ready);
        _cluster.Is(Down, full);
    }

    [Fact]
    public void Judge_LaterChangeSupersededAnUpgrade_NamesTheOlderNodes()
    {
        _cluster.Nodes(_cluster.View.State!.Nodes.Select(n => n.Name == "h4" ? n with { Version = Samples.OldVersion } : n));
        _cluster.Run(DeploymentKind.ChangeSettings, new ConfigureKubelet(), 1);
        _cluster.Is(Healthy);
        _cluster.End();
        _cluster.Is(Healthy);
        _cluster.Pass(1);
        _cluster.Is(Healthy, $"The upgrade to {_cluster.Cluster.Spec.Version} is incomplete: kubelet is older on h4.");
    }

    private void BeginToAdd(int host)
    {
        _cluster.Run(DeploymentKind.AddNodes, host > 3 ? new JoinWorker() : new JoinControlPlane(), host);
        _cluster.Nodes(_cluster.View.State!.Nodes.Where(n => n.Name != $"h{host}"));
        _cluster.Hosts(h =>
            h with
            {
                Etcd = [.. h.Etcd.Take(host - 1)],
                Drift = [new(_cluster[host], ["Not joined."]) { CanBeRepaired = false }],
            }
        );
    }
}
