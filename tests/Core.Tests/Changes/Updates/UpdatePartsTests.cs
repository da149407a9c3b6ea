using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Packages;
using ClusterPanel.Core.Tests.Upgrades;
using ClusterPanel.Core.Upgrades;

namespace ClusterPanel.Core.Tests.Changes;

public sealed class UpdatePartsTests
{
    private const string Current = "containerd 1.7.24\nrunc 1.2.0\ncni-plugins 1.9.1\n";
    private const string Parts = """
        {"parts": [{"name": "containerd", "version": "1.7.24", "source": "", "sha256": ""},
          {"name": "runc", "version": "1.2.0", "source": "", "sha256": ""},
          {"name": "cni-plugins", "version": "1.9.1", "source": "", "sha256": ""}]}
        """;

    private readonly ClusterChangeBench _bench = new();
    private readonly Dictionary<string, string> _programs = [];
    private readonly OfflinePackage _package;
    private string _images = "";
    private string _policies = "";
    private string _oldProcessor = "";
    private string _objects = NetworkSamples.Live;

    public UpdatePartsTests()
    {
        _package = Register(Samples.OldVersion, NetworkSamples.New);
        _bench.Sessions.Respond = (host, command, _) => Task.FromResult(FakeSessions.Ok(Answer(host.Name, command)));

        string Answer(string host, Core.Hosts.HostCommand command) =>
            command switch
            {
                _ when command.Summary.Code == NetworkUpdateMessages.ReadObjects.Code => _objects,
                _ when command.Script == CalicoUpdateCheck.PoliciesScript => _policies,
                _ when command.Script == CalicoUpdateCheck.CpuScript => host == _oldProcessor ? "sse4_2\n" : "",
                _ when command.Summary.Code != PartMessages.Read.Code => _bench.Etcd,
                _ when command.Script.Contains("get daemonsets", StringComparison.Ordinal) => _images,
                _ => _programs.GetValueOrDefault(host, Current),
            };
    }

    [Fact]
    public async Task Plan_SomeNodesAreOutdated_UpdatesOnlyThoseAndWorkersFirst()
    {
        (_programs["h2"], _programs["h5"], _programs["h4"]) = ("runc 1.1.5\n", "containerd 1.6.9\n", "runc 1.1.5 own\n");

        var plan = await _bench.PlanAsync(new UpdateParts(Samples.ClusterId, _package.Id));

        Assert.Equal(["h5", "h2"], HostsOf(plan, "update-runtime"));
        Assert.Equal(["h5", "h2"], HostsOf(plan, "drain-node"));
        Assert.Equal((_package.Id, Samples.OldVersion), (plan.Spec.PackageId, $"{plan.Spec.Version}"));
        Assert.Contains("runc changes from 1.1.5 to 1.2.0", plan.Warning!.English, StringComparison.Ordinal);
        Assert.Contains("runc on h4 stays", plan.Warning.English, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("runc 1.4.1\n", "newer than the package's 1.2.0")]
    [InlineData("runc 1.1.5 own\n", "runc on h4 stays")]
    public async Task Plan_NewerOrTheOwners_Stays(string programs, string reason)
    {
        _programs["h4"] = programs;

        var refused = await Assert.ThrowsAsync<ConflictException>(() => _bench.PlanAsync(new UpdateParts(Samples.ClusterId, _package.Id)));

        Assert.Contains(reason, refused.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Plan_DowngradeIsAllowed_ReplacesTheNewerOne()
    {
        _programs["h4"] = "runc 1.4.1\n";

        Assert.Equal(
            ["h4"],
            HostsOf(await _bench.PlanAsync(new UpdateParts(Samples.ClusterId, _package.Id, AllowDowngrade: true)), "update-runtime")
        );
    }

    [Theory]
    [InlineData("workload docker.io/library/shop:1.0\n", true)]
    [InlineData("workload shop:3.0\n", false)]
    [InlineData("", false)]
    public async Task Plan_AddOn_IsAppliedOnlyIfAnOlderOneRuns(string images, bool isApplied)
    {
        (_images, _programs["h4"]) = (images, "runc 1.1.5\n");
        _bench.Cluster.Spec = _bench.Cluster.Spec with { AddOns = [new("shop", ["docker.io/library/shop:1.0"])] };

        var plan = await _bench.PlanAsync(new UpdateParts(Samples.ClusterId, _package.Id));

        Assert.Equal(isApplied, HostsOf(plan, "add-on").Count > 0);
        Assert.EndsWith(isApplied ? "2.0" : "1.0", plan.Spec.AddOns![0].Images[0], StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Upgrade_OnlyIfAsked_UpdatesTheRuntimeBeforeKubeadmRuns(bool isAsked)
    {
        _programs["h1"] = "runc 1.1.5\n";
        var next = Register("v1.21.2", NetworkSamples.Old);

        var plan = await _bench.PlanAsync(new UpgradeCluster(Samples.ClusterId, [next.Id]) { UpdatesParts = isAsked });

        var before = plan.Stages.TakeWhile(s => s.Key != "upgrade-control-plane-h1");
        Assert.Equal(isAsked, before.Any(s => s.Key == "update-runtime-h1"));
        Assert.Equal(isAsked, !plan.Warning!.English.Contains("--update-parts", StringComparison.Ordinal));
        Assert.Equal(plan.Stages.Count, plan.Stages.DistinctBy(s => s.Key).Count());
    }

    [Fact]
    public async Task PodNetwork_InstalledFromARegisteredPackage_IsReplacedOneByOneAndCanGoBack()
    {
        Register("v1.19.16", NetworkSamples.Old);
        Register(Samples.OldVersion, NetworkSamples.Old);

        var plan = await _bench.PlanAsync(new UpdatePodNetwork(Samples.ClusterId, _package.Id));

        Assert.Equal(["h4", "h5", "h1", "h2", "h3"], HostsOf(plan, "replace-network-pod"));
        Assert.Equal("roll-back-network", plan.LastUndone(_ => true)!.Value.Undo.Step);
        Assert.Contains("net:2.0", plan.Difference, StringComparison.Ordinal);
    }

    [Fact]
    public async Task PodNetwork_NewerByHand_WaitsUntilTheRisksAreAccepted()
    {
        _objects = _objects.Replace("net:1.0", "net:3.0", StringComparison.Ordinal);

        var refused = await Assert.ThrowsAsync<ConflictException>(() =>
            _bench.PlanAsync(new UpdatePodNetwork(Samples.ClusterId, _package.Id))
        );

        Assert.Equal(["pod-network:downgrade", "pod-network:unknown-changes"], refused.Risks.Select(r => r.Name));
    }

    [Fact]
    public async Task PodNetwork_Plan_TestsAllNodesBeforeAnyObjectChanges()
    {
        Register(Samples.OldVersion, NetworkSamples.Old);

        var plan = await _bench.PlanAsync(new UpdatePodNetwork(Samples.ClusterId, _package.Id));

        var change = plan.Stages.Index().Single(s => s.Item.Step == "change-network-objects");
        Assert.Equal(("try-pod-traffic", false), (plan.Stages[change.Index - 1].Step, change.Item.WithPrevious));
        Assert.Equal(5, HostsOf(plan, "try-pod-traffic").Count);
    }

    [Theory]
    [InlineData("3.31.2", "3.32.4", "adminnetworkpolicy.policy.networking.k8s.io/deny\n", true)]
    [InlineData("3.31.2", "3.32.4", "", false)]
    [InlineData("3.30.1", "3.31.2", "adminnetworkpolicy.policy.networking.k8s.io/deny\n", false)]
    [InlineData("3.32.1", "3.32.4", "adminnetworkpolicy.policy.networking.k8s.io/deny\n", false)]
    public async Task Calico_StopsEnforcingAdminPolicies_NamesThemAsARisk(string running, string offered, string policies, bool isRisk)
    {
        _policies = policies;

        var refused = await Record.ExceptionAsync(() => PlanCalicoAsync(running, offered));

        Assert.Equal(isRisk, refused is not null);
        Assert.Equal(isRisk, refused is ConflictException { Risks: [{ Name: "pod-network:admin-policies" }] });
        Assert.Equal(isRisk, refused?.Message.Contains("/deny", StringComparison.Ordinal) == true);
    }

    [Theory]
    [InlineData("3.31.2", true)]
    [InlineData("3.30.4", false)]
    public async Task Calico_NeedsANewerProcessor_IsRefusedWithTheHosts(string offered, bool isRefused)
    {
        _oldProcessor = "h5";

        var refused = await Record.ExceptionAsync(() => PlanCalicoAsync("3.29.1", offered));

        Assert.Equal(isRefused, refused is not null);
        Assert.Equal(isRefused, refused?.Message.Contains("x86-64-v2, which these nodes lack: h5.", StringComparison.Ordinal) == true);
    }

    private Task<Plan> PlanCalicoAsync(string running, string offered)
    {
        _objects = Calico(running);
        Register(Samples.OldVersion, _objects);
        return _bench.PlanAsync(new UpdatePodNetwork(Samples.ClusterId, Register(Samples.OldVersion, Calico(offered)).Id));

        static string Calico(string version) =>
            $$"""
                apiVersion: apps/v1
                kind: DaemonSet
                metadata: {name: calico-node, namespace: kube-system}
                spec:
                  selector: {matchLabels: {app: calico} }
                  template:
                    spec:
                      containers:
                        - name: calico-node
                          image: quay.io/calico/node:v{{version}}
                          env:
                            - name: CLUSTER_TYPE
                              value: k8s
                      volumes: [{name: cni, hostPath: {path: /etc/cni/net.d} }]
                """;
    }

    private static List<string> HostsOf(Plan plan, string step) =>
        [.. plan.Stages.Where(s => s.Step == step).SelectMany(s => s.Hosts).Select(h => h.Member.HostName)];

    private OfflinePackage Register(string version, string network)
    {
        var package = Samples.OtherPackage(version, m =>
            m with
            {
                PartsJson = Parts,
                AddOns = [new("shop", ["docker.io/library/shop:2.0"])],
                CniTexts = new Dictionary<string, string> { ["conf/net/net.yaml"] = network },
            }
        );
        _bench.Packages.Packages.Add(package);
        return package;
    }
}
