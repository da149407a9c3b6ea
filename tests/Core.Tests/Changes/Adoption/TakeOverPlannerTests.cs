using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Tests.Backups;

namespace ClusterPanel.Core.Tests.Changes;

public sealed class TakeOverPlannerTests : IDisposable
{
    private readonly KubeadmNodes _nodes = new();
    private readonly ClusterChangeBench _bench = new();

    public TakeOverPlannerTests()
    {
        _bench.Cluster.Spec = Samples.Spec() with
        {
            Adopted = new("kubeadm", "10.0.0.11:6443"),
            VirtualIp = "",
            Members = [Samples.Member(1, NodeRole.ControlPlane) with { NodeName = "node-h1" }, Worker],
        };
        _bench.Backups.RecoveryKey = SampleBackup.Key;
        _bench.Api.Labels["node-h1"] = ["node-role.kubernetes.io/master:NoSchedule"];
        _nodes.Serve(_bench.Sessions);
        _nodes["h1"].Folder.Program("kubectl", "case $* in *'get nodes'*) echo 10.0.0.11 10.0.0.12 ;; esac");
        foreach (var name in (string[])["h1", "h2"])
        {
            _nodes[name].Folder.Write("usr/bin/kubeadm", "");
            _nodes[name].Folder.Write("usr/bin/kubelet", "");
        }
    }

    private static ClusterMember Worker => Samples.Member(2, NodeRole.Worker) with { NodeName = "node-h2", LoadBalancer = null };

    [Fact]
    public async Task Plan_OneMasterWithoutEndpoint_GetsOneOutsideOfItsServiceCidrAndRestartsNoControlPlane()
    {
        var plan = await PlanAsync();

        Assert.Equal(("apiserver.cluster.local:6443", "10.112.97.2"), (plan.Spec.ControlPlaneEndpoint, plan.Spec.VirtualIp));
        Assert.Equal((null, new("kubeadm", "10.0.0.11:6443", null)), (plan.Spec.Adopted, plan.Spec.TakenOver));
        Assert.NotNull(plan.Spec.Workers.Single().LoadBalancer);
        Assert.Equal(["install-tools", "save-backup", "verify-backup", "record-node"], plan.Stages.Take(4).Select(s => s.Step));
        Assert.DoesNotContain(plan.Stages.SelectMany(s => s.Hosts).SelectMany(h => h.Commands), c => c.Key == "restart-kube-apiserver");
        Assert.False(plan.MayBeSkipped(plan.Spec.Workers.Single(), _ => true));
    }

    [Theory]
    [InlineData("node-role.kubernetes.io/master:NoSchedule", false)]
    [InlineData("CriticalAddonsOnly=true:NoExecute", false)]
    [InlineData("node.kubernetes.io/unschedulable:NoSchedule", true)]
    [InlineData("node-role.kubernetes.io/master=", true)]
    public async Task Plan_MastersTakePods_RecordsTheSettingAndChangesNoTaint(string present, bool isOn)
    {
        _bench.Api.Labels["node-h1"] = [present];

        var plan = await PlanAsync();

        Assert.Equal(isOn, plan.Spec.WorkloadsOnMasters);
        Assert.DoesNotContain(plan.Stages, s => s.Step == "node-labels");
    }

    [Fact]
    public async Task Plan_Sealos_KeepsNameAndVirtualIpAndStopsLvscareFirst()
    {
        _bench.Cluster.Spec = _bench.Cluster.Spec with { Adopted = new("Sealos 3", "own.cluster.local:6443"), VirtualIp = "10.103.97.2" };

        var plan = await PlanAsync();

        Assert.Equal(("own.cluster.local:6443", "10.103.97.2"), (plan.Spec.ControlPlaneEndpoint, plan.Spec.VirtualIp));
        Assert.Contains("stop-lvscare load-balancer", string.Join(' ', plan.Stages.Select(s => s.Step)), StringComparison.Ordinal);
        Assert.Empty(Core.Preflight.ClusterRequestRules.CheckNetwork(plan.Spec));
    }

    [Fact]
    public async Task Plan_NodesNoLongerUseTheEarlierName_RemembersItsMaster()
    {
        _bench.Cluster.Spec = _bench.Cluster.Spec with { Adopted = new("kubeadm", "k8s.test:6443") { NamedMaster = "10.0.0.11" } };

        Assert.Equal(new("kubeadm", "k8s.test:6443", null) { NamedMaster = "10.0.0.11" }, (await PlanAsync()).Spec.TakenOver);
    }

    [Fact]
    public async Task Plan_OwnerHasJoinedANodeSince_TakesItOverToo()
    {
        _bench.Cluster.Spec = _bench.Cluster.Spec with { Members = [.. _bench.Cluster.Spec.ControlPlane] };
        _bench.Api.Nodes.Add(new("node-h2", NodeRole.Worker, true, "v1.33.4", "10.0.0.12", null, true));

        var plan = await PlanAsync();
        _bench.Cluster.Begin(plan.Spec, null);

        Assert.Equal(["node-h1", "node-h2"], _bench.Cluster.Spec.Members.Select(m => m.NodeName));
        Assert.NotNull(_bench.Cluster.Spec.Adopted);
    }

    [Theory]
    [InlineData("NotAdopted")]
    [InlineData("NodesNotReady")]
    [InlineData("NodesWithoutHost")]
    [InlineData("ProgramsMissing")]
    [InlineData("PodCidrMissing")]
    public async Task Plan_Obstacle_IsRefused(string code)
    {
        Action plant = code switch
        {
            "NotAdopted" => () => _bench.Cluster.Spec = Samples.Spec(),
            "NodesNotReady" => () => _bench.Api.NotReady.Add("node-h2"),
            "NodesWithoutHost" => () => _bench.Api.Nodes.Add(new("other", NodeRole.Worker, true, "v1.33.4", "10.0.0.99", null, true)),
            "ProgramsMissing" => () => File.Delete(_nodes["h2"].Folder["usr/bin/kubeadm"]),
            _ => () => _bench.Api.Running = _bench.Api.Running! with { PodSubnet = "" },
        };
        plant();

        Assert.Equal($"TakeOver.{code}", (await Assert.ThrowsAsync<ConflictException>(() => PlanAsync())).Reason.Code);
    }

    [Fact]
    public async Task Plan_KubeadmHasNoPodCidr_TakesTheOwnersAndKeepsItFromKubeadm()
    {
        _bench.Api.Running = _bench.Api.Running! with { PodSubnet = "" };

        var spec = (await PlanAsync(pods: "192.168.0.0/16")).Spec;

        Assert.Equal("192.168.0.0/16", spec.PodSubnet);
        Assert.DoesNotContain("192.168", Core.Kubeadm.InitConfiguration.Text(spec, spec.Members[0], ""), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("", "a;reboot")]
    [InlineData("100.64.0.0/10", "192.168.0.0/16")]
    public async Task Plan_UnusablePodCidr_NamesTheField(string ofKubeadm, string entered)
    {
        _bench.Api.Running = _bench.Api.Running! with { PodSubnet = ofKubeadm };

        Assert.Equal("podSubnet", (await Assert.ThrowsAsync<InvalidInputException>(() => PlanAsync(pods: entered))).Errors[0].Field);
    }

    [Theory]
    [InlineData(1, "TakeOver.NamedMasterLeaves")]
    [InlineData(2, "TakeOver.NamePointsTo")]
    public void Warnings_EndpointIsANameOfOneMaster_SayWhereItPoints(int leaving, string code)
    {
        var before = Samples.Spec() with { TakenOver = new("kubeadm", "k8s.test:6443", null) { NamedMaster = "10.0.0.11" } };
        var after = before with { Members = [.. before.Members.Where(m => m.HostId != Samples.HostId(leaving))] };

        Assert.Equal(code, Assert.Single(EarlierEndpoint.Warnings(before, after)).Code);
    }

    [Theory]
    [InlineData("10.96.0.9")]
    [InlineData("10.0.0.200")]
    [InlineData("a;reboot")]
    public async Task Plan_UnusableVirtualIp_NamesTheField(string address) =>
        Assert.Equal("virtualIp", (await Assert.ThrowsAsync<InvalidInputException>(() => PlanAsync(address))).Errors[0].Field);

    [Theory]
    [InlineData("10.0.0.11:6443", null, 1, "EndpointLeaves")]
    [InlineData("10.0.0.11:6443", null, 2, "")]
    [InlineData("10.0.0.200:8443", "keepalived", 2, "list of servers.*keepalived")]
    [InlineData("10.0.0.200:8443", "keepalived", 4, "")]
    public void Warnings_NodeLeaves_NameTheEarlierEndpointIfItIsConcerned(string endpoint, string? program, int leaving, string expected)
    {
        var before = Samples.Spec() with { TakenOver = new("kubeadm", endpoint, program is null ? null : [program]) };
        var after = before with { Members = [.. before.Members.Where(m => m.HostId != Samples.HostId(leaving))] };

        var warnings = EarlierEndpoint.Warnings(before, after).Select(w => $"{w.Code} {w.English}").ToList();

        Assert.Equal(expected == "" ? 0 : 1, warnings.Count);
        Assert.All(warnings, w => Assert.Matches(expected, w));
    }

    public void Dispose() => _nodes.Dispose();

    private Task<Plan> PlanAsync(string? virtualIp = null, string? pods = null) =>
        _bench.PlanAsync(new TakeOverCluster(Samples.ClusterId, virtualIp, pods));
}
