using System.Text;
using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Monitoring;
using static ClusterPanel.Tests.Fakes.FakeImageStore;

namespace ClusterPanel.Core.Tests.Changes;

public sealed class CaughtUpRecordTests
{
    private const string Key = "a2V5IG9mIHRoZSBtYXN0ZXJz";
    private const string Masters = "h1 h2 h3";
    private const string All = "h1 h2 h3 h4 h5";

    private static readonly ClusterSpec Plain = Samples.Spec();

    private static readonly ClusterSpec Hardened = Plain with
    {
        Hardening = new(HardeningLevel.Standard),
        AuditLog = new() { MaxAgeDays = 7 },
        EncryptsSecrets = true,
        EncryptionKey = new("encryption-key"),
    };

    private readonly ClusterChangeBench _bench = new();
    private readonly Dictionary<string, ClusterSpec> _nodes = [];
    private readonly Dictionary<string, string> _marks = [];
    private readonly Dictionary<string, string> _registries = [];
    private ClusterSpec _map = Plain;

    public CaughtUpRecordTests()
    {
        _bench.Images.Images.AddRange(Image("shop:1"), Image("shop:1", 2), Image("shop:2", 3));
        _bench.Api.Nodes.AddRange(Plain.Members.Select(m => new NodeState(m.NodeName, m.Role, true, "v1.20.2", m.Address, null, true)));
        _bench.Sessions.Respond = (host, command, _) => Task.FromResult(FakeSessions.Ok(Answer(host.Name, command.Script)));
    }

    [Fact]
    public async Task Join_RecordIsOlderThanTheHardening_GivesTheMasterTheKeyAndFilesOfTheOthers()
    {
        Have(All, _map = Hardened);

        var plan = await _bench.PlanAsync(new AddNodes(Samples.ClusterId, [Samples.HostId(6)], []));

        Assert.Equal(Key, Encoding.UTF8.GetString(Assert.Single(plan.NewSecrets()).Content!));
        Assert.Equal(
            (HardeningLevel.Standard, Hardened.AuditLog, true),
            (plan.Spec.Hardening!.Level, plan.Spec.AuditLog, plan.Spec.EncryptsSecrets)
        );
        Assert.Contains(InstalledMessages.TakesFlags.English, plan.Warning!.English, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Settings_RequestIsFromTheOlderRecord_LeavesTheHardening()
    {
        Have(All, _map = Hardened);

        var plan = await _bench.PlanAsync(new ChangeSettings(Samples.ClusterId, Plain with { WithoutCoreDns = true }));

        Assert.Equal(
            (HardeningLevel.Standard, true, true),
            (plan.Spec.Hardening!.Level, plan.Spec.EncryptsSecrets, plan.Spec.WithoutCoreDns)
        );
        Assert.Empty(On(plan, "configure-control-plane"));
    }

    [Fact]
    public async Task Settings_HardeningHasStoppedAndIsGivenUp_RewritesTheMastersThatHaveIt()
    {
        Have("h1", Plain with { Hardening = Hardened.Hardening, AuditLog = new() });

        var plan = await _bench.PlanAsync(new ChangeSettings(Samples.ClusterId, Plain));

        Assert.Equal((null, "h1"), (plan.Spec.Hardening, On(plan, "configure-control-plane")));
    }

    [Fact]
    public async Task Repair_HardeningHasStoppedAtTheKubelets_CompletesIt()
    {
        Have(Masters, Hardened);

        var plan = await RepairAsync(4);

        Assert.Equal(HardeningLevel.Standard, plan.Spec.Hardening!.Level);
        Assert.Equal(("h4 h1 h2 h3 h5", "h1"), (On(plan, "configure-kubelet"), On(plan, "store-settings")));
        Assert.Equal(plan.Stages.Count, plan.Stages.DistinctBy(s => s.Key).Count());
    }

    [Fact]
    public async Task Repair_OneMasterHasLostItsFlags_SwitchesNothingOff()
    {
        var recorded = _bench.Cluster.Spec = _map = Plain with { Hardening = Hardened.Hardening };
        Have(All, recorded);
        Have("h2", Plain);
        await StoreAsync(DeploymentKind.ChangeSettings, Hardened, DeploymentStatus.Canceled);

        var plan = await RepairAsync(2);

        Assert.Equal((Hardened.Hardening, "h2"), (plan.Spec.Hardening, On(plan, "configure-control-plane")));
    }

    [Fact]
    public async Task Repair_SwitchingTheHardeningOffHasStopped_CompletesThat()
    {
        Have(All, _bench.Cluster.Spec = _map = Plain with { Hardening = Hardened.Hardening });
        Have("h1", Plain);
        await StoreAsync(DeploymentKind.ChangeSettings, Plain, DeploymentStatus.Canceled);

        Assert.Null((await RepairAsync(4)).Spec.Hardening);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Repair_WorkerHasMissedSettings_ConfiguresOnlyItsKubelet(bool isRecorded)
    {
        var hardened = Plain with { Hardening = Hardened.Hardening };
        _bench.Cluster.Spec = isRecorded ? Plain.Missing(Plain.Workers.Take(1)) : hardened;
        Have("h1 h2 h3 h5", _bench.Cluster.Spec);

        var plan = await RepairAsync(4);

        Assert.Equal("h4", On(plan, "configure-kubelet"));
        Assert.False(plan.LeavesWithoutSettings(Plain.Members[3], isSkipped: false, _ => true));
        Assert.True(plan.LeavesWithoutSettings(Plain.Members[3], isSkipped: true, _ => false));
    }

    [Theory]
    [InlineData("h4 h5")]
    [InlineData(All)]
    public async Task Repair_NodesHaveAnImageThatNoRequestHasRemoved_KeepsIt(string nodes)
    {
        var recorded = _bench.Cluster.Spec = Plain with { Images = [Image("shop:1")] };
        await StoreAsync(DeploymentKind.ChangeImages, recorded);
        Have(All, recorded);
        Have(nodes, Plain with { Images = [Image("shop:1", 2), Image("shop:2", 3)] });

        Assert.Equal([Image("shop:1", 2), Image("shop:2", 3)], (await RepairAsync(4)).Spec.Images!);
    }

    [Fact]
    public async Task Repair_WorkerHasMissedRemovals_CompletesThemAndSaysSo()
    {
        var earlier = Plain with { Images = [Image("shop:1")], GatewayIp = Samples.GatewayIp };
        await StoreAsync(DeploymentKind.ChangeImages, earlier);
        Have("h4", earlier);

        var plan = await RepairAsync(4);

        Assert.Equal((null, null), (plan.Spec.Images, plan.Spec.GatewayIp));
        Assert.Equal(("h4", "h4"), (On(plan, "load-images"), On(plan, "remove-gateway-ip")));
        Assert.Contains("library/shop:1", plan.Warning!.English, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("h1 h4", true)]
    [InlineData("h4", false)]
    public async Task Repair_RemovalOfAnImageHasStopped_CompletesItIfItHasReachedAMaster(string reached, bool isCompleted)
    {
        var recorded = _bench.Cluster.Spec = Plain with { Images = [Image("shop:1"), Image("shop:2", 3)] };
        var wanted = Plain with { Images = [Image("shop:2", 3)] };
        await StoreAsync(DeploymentKind.ChangeImages, recorded);
        await StoreAsync(DeploymentKind.ChangeImages, wanted, DeploymentStatus.Canceled);
        Have(All, recorded);
        Have(reached, wanted);
        _marks["h1"] = "image-list yes";

        Assert.Equal(isCompleted ? wanted.Images : recorded.Images, (await RepairAsync(4)).Spec.Images);
    }

    [Fact]
    public async Task Repair_MasterLacksAnImageThatCameAfterAStoppedRequest_KeepsIt()
    {
        await StoreAsync(DeploymentKind.ChangeImages, Plain);
        await StoreAsync(DeploymentKind.ChangeImages, Plain with { Images = [Image("shop:2", 3)] }, DeploymentStatus.Canceled);
        var recorded = _bench.Cluster.Spec = Plain with { Images = [Image("shop:1")] };
        await StoreAsync(DeploymentKind.RepairNodes, recorded);
        Have("h2 h3 h4 h5", recorded);
        _marks["h1"] = "image-list yes";

        Assert.Equal(recorded.Images, (await RepairAsync(4)).Spec.Images);
    }

    [Theory]
    [InlineData("new", "new", "")]
    [InlineData("", "new", "")]
    [InlineData("new", "old", "h4")]
    [InlineData("new", "", "h4")]
    [InlineData("old", "new", "h4")]
    public async Task Repair_RegistriesAndProxy_AreWrittenUnlessTheyAreThoseOfTheMasters(string onH1, string onWorker, string written)
    {
        _bench.Cluster.Spec = Plain with { Registries = [Runtime.RegistrySamples.Hub], ImageProxy = new("http://proxy.example:3128") };
        _registries["h1"] = onH1;
        _registries["h4"] = onWorker;

        var plan = await RepairAsync(4);

        Assert.Equal((written, written), (On(plan, "registries"), On(plan, "image-proxy")));
    }

    [Fact]
    public async Task Repair_StoppedRequestHasBroughtAnAddressBack_CompletesIt()
    {
        var wanted = Plain with { GatewayIp = Samples.GatewayIp };
        await StoreAsync(DeploymentKind.ChangeGatewayIp, wanted);
        await StoreAsync(DeploymentKind.ChangeGatewayIp, wanted, DeploymentStatus.Canceled);
        Have("h4", wanted);

        Assert.Equal("h5", On(await RepairAsync(5), "gateway-ip"));
    }

    [Theory]
    [InlineData(true, null)]
    [InlineData(false, Samples.FloatingIp)]
    public async Task Repair_MastersLackTheRecordedAddress_InstallsItUnlessTheyHaveReleasedIt(bool isReleased, string? address)
    {
        _bench.Cluster.Spec = Plain with { FloatingIp = Samples.FloatingIp };
        _marks["h1"] = isReleased ? $"released-floating-ip {Samples.FloatingIp}" : "";

        Assert.Equal(address, (await RepairAsync(1)).Spec.FloatingIp);
    }

    [Fact]
    public async Task Repair_NoNodeHasARecordedImage_DropsItOnlyIfThePanelCouldHaveSentIt()
    {
        _bench.Cluster.Spec = Plain with { Images = [Image("shop:1"), Image("cart:1", 9)] };
        Assert.Equal(_bench.Cluster.Spec.Images, (await RepairAsync(4)).Spec.Images);

        _marks["h1"] = "image-list yes";
        Assert.Equal([Image("cart:1", 9)], (await RepairAsync(4)).Spec.Images!);
    }

    [Fact]
    public async Task Repair_MasterSharesTheGatewayIpUnlikeInTheRecord_LeavesItThere()
    {
        Have(All, _bench.Cluster.Spec = Plain with { GatewayIp = Samples.GatewayIp });

        var plan = await RepairAsync(1);

        Assert.Equal((true, ""), (plan.Spec.WorkloadsOnMasters, On(plan, "remove-gateway-ip")));
    }

    [Theory]
    [InlineData(true, false, true)]
    [InlineData(false, false, false)]
    [InlineData(true, true, false)]
    public async Task Repair_ClusterHasAnotherNode_TakesItOverIfThePanelHasAddedIt(bool isMarked, bool wasRemoved, bool isTaken)
    {
        var worker = Samples.Member(6, NodeRole.Worker);
        _bench.Api.Nodes.Add(new(worker.NodeName, worker.Role, true, "v1.20.2", worker.Address, null, true));
        _marks["h6"] = isMarked ? $"owner {Samples.PanelId} {Samples.ClusterId}" : "";
        await StoreAsync(DeploymentKind.AddNodes, wasRemoved ? Plain with { Members = [.. Plain.Members, worker] } : Plain);

        var plan = await RepairAsync(4);

        Assert.Equal(isTaken ? ["h4", "h5", "h6"] : ["h4", "h5"], plan.Spec.Workers.Select(m => m.NodeName));
        Assert.All(plan.Spec.Workers, m => Assert.NotNull(m.LoadBalancer));
    }

    private static string On(Plan plan, string step) =>
        string.Join(' ', plan.Stages.Where(s => s.Step == step).SelectMany(s => s.Hosts).Select(h => h.Member.HostName));

    private static string Section(string name, string text) => $"{name} {Convert.ToBase64String(Encoding.UTF8.GetBytes(text))}";

    private static IEnumerable<(string Name, string Value)> FlagsOf(ClusterSpec spec) =>
        ComponentPaths.Of(spec with { KubeadmConfiguration = EffectiveConfiguration.Of(spec) }, ChangedComponents.ApiServer).Flags;

    private Task<Plan> RepairAsync(int host) => _bench.PlanAsync(new RepairNodes(Samples.ClusterId, [Samples.HostId(host)]));

    private void Have(string hosts, ClusterSpec spec) => Array.ForEach(hosts.Split(' '), host => _nodes[host] = spec);

    private async Task StoreAsync(DeploymentKind kind, ClusterSpec spec, DeploymentStatus status = DeploymentStatus.Succeeded)
    {
        _bench.Time.Advance(TimeSpan.FromMinutes(1));
        var deployment = Deployment.Queued(_bench.Cluster, kind, "ada", _bench.Time.GetUtcNow());
        var entry = Core.Access.Actor.Panel.Did("test", "test");
        await _bench.Store.ChangeClusterAsync(deployment, new("test", [], spec), _bench.Cluster, entry, CancellationToken.None);
        deployment.Status = status;
        deployment.StartedAt = deployment.CreatedAt;
    }

    private string Answer(string host, string script)
    {
        var spec = _nodes.GetValueOrDefault(host, Plain);
        var node = Plain.Members.FirstOrDefault(m => m.HostName == host);
        return script switch
        {
            _ when script == InstalledOnNode.Script => string.Join('\n', Installed(node!, spec)),
            _ when script == NodeSince.Script(Plain) => $"{_marks[host]}\nkubelet v1.20.2",
            _ when node is not null && script == SharedRegistries.Script(node) =>
                $"registries {_registries.GetValueOrDefault(host, "new")}",
            _ when script == NewerFlags.Script => string.Join('\n', Files()),
            _ when script == EncryptionManifest.Script =>
                $"command: [{string.Join(", ", FlagsOf(spec).Select(f => $"'--{f.Name}={f.Value}'"))}]",
            _ when script.StartsWith("cat -- ", StringComparison.Ordinal) => EncryptionSettings.Text(Key, spec.EncryptsSecrets),
            _ when script.Contains("member list", StringComparison.Ordinal) => _bench.Etcd,
            _ => "",
        };
    }

    private IEnumerable<string> Installed(ClusterMember node, ClusterSpec spec) =>
        [
            "installed yes\nkubelet-has kind:",
            _marks.GetValueOrDefault(node.HostName, ""),
            spec.Hardening is null ? "" : "kubelet-has tlsCipherSuites:\nkubelet-has seccompDefault:",
            spec.GatewayIp is null ? "" : $"shares-gateway-ip {spec.GatewayIp}",
            node.Role == NodeRole.ControlPlane ? "server-has --manifest=yes" : "",
            .. FlagsOf(spec).Select(f => $"server-has --{f.Name}={f.Value}"),
            .. (spec.Images ?? []).Select(i => $"has-image {i.Piece} {i.Name}"),
        ];

    private IEnumerable<string> Files() =>
        [
            Section(EncryptionSettings.Encrypting, EncryptionSettings.Text(Key, encrypts: true)),
            Section(AuditSettings.PolicyPath(new()), AuditSettings.Policy(new())),
            Section("kubeadm-config", EffectiveConfiguration.Of(_map) ?? "kind: ClusterConfiguration"),
        ];
}
