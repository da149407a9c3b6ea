using ClusterPanel.Core.Checks;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Etcd;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Packages;
using ClusterPanel.Core.Tests.Steps;
using ClusterPanel.Core.Upgrades;

namespace ClusterPanel.Core.Tests.Upgrades;

public sealed class ClusterChecksTests
{
    private const string Nodes = "h1 v1.20.2 True\nh2 v1.20.2 True\nh3 v1.20.2 True\nh4 v1.20.2 True\nh5 v1.20.2 True\n";

    private const string Configuration =
        "apiVersion: kubeadm.k8s.io/v1beta2\nkind: ClusterConfiguration\n\n---\n\n---\napiVersion: kubeproxy.config.k8s.io/v1alpha1\n"
        + "kind: KubeProxyConfiguration\n";

    private static readonly ClusterSpec Spec = Samples.Spec();

    [Fact]
    public async Task CheckAsync_SuitableCluster_PassesEveryCheck()
    {
        var findings = await CheckAsync(Nodes);

        Assert.Equal(
            [
                "package",
                "nodes",
                "versions",
                "etcd-members",
                "etcd-alarms",
                "etcd-version",
                "kubeadm-configuration",
                "removed-settings",
                "removed-apis",
                "drain",
                "corefile",
                "pod-network",
            ],
            findings.Select(f => f.Check.Key)
        );
        Assert.All(findings, f => Assert.Null(f.Fix));
    }

    [Fact]
    public async Task CheckAsync_MemberIsDown_CannotBeAccepted()
    {
        var findings = await CheckAsync(Nodes, etcd: Etcdctl.Members("h1", "h2", "h3!"));

        var quorum = findings.Single(f => f.Check == UpgradeChecks.EtcdMembers);
        Assert.Empty(quorum.Risks);
        Assert.True(quorum.Accepting([quorum.Check.Key, "h3"]).Blocks);
    }

    [Theory]
    [InlineData("v1.28.0", true)]
    [InlineData("v1.29.0", false)]
    public async Task CheckAsync_WorkerOf126_IsAcceptedFromKubeadm129On(string version, bool blocks) =>
        Assert.Equal(
            blocks,
            (await CheckAsync("h4 v1.26.0 True\n", version: version)).Single(f => f.Check == UpgradeChecks.Versions).Blocks
        );

    [Theory]
    [InlineData("yes\n", true)]
    [InlineData("no\n", false)]
    public async Task CheckAsync_MasterReportsARestore_RefusesEtcd350(string restored, bool blocks) =>
        Assert.Equal(
            blocks,
            (await CheckAsync(Nodes, version: "v1.22.4", restored: restored)).Single(f => f.Check == UpgradeChecks.EtcdVersion).Blocks
        );

    [Theory]
    [InlineData("v1.22.4", "3.4.13", true, false, false, false)]
    [InlineData("v1.22.4", "3.4.13", false, false, false, true)]
    [InlineData("v1.22.16", "3.4.13", true, true, true, true)]
    [InlineData("v1.22.17", "3.4.13", false, true, false, false)]
    [InlineData("v1.22.4", "3.5.0", false, true, false, false)]
    [InlineData("v1.34.0", "3.5.24", true, true, true, true)]
    [InlineData("v1.34.0", "3.5.26", true, true, false, false)]
    public void EtcdVersion_FormerMembersWouldReturn_IsRefused(
        string version,
        string etcd,
        bool kept,
        bool restored,
        bool blocks,
        bool hasFix
    )
    {
        var spec = Samples.Spec(version) with { HasKeptMasters = kept };

        var found = EtcdChecks.CheckVersion(spec, [.. Members().Select(m => m with { Version = etcd })], restored);

        Assert.Equal((blocks, hasFix), (found.Blocks, found.Fix is not null));
    }

    // A worker that is down can be skipped.
    [Theory]
    [InlineData("h5 v1.20.2 True", "h5 v1.20.2 Unknown", "nodes", false, "h5")]
    [InlineData("h2 v1.20.2 True", "h2 v1.20.2 False", "nodes", true, "h2")]
    [InlineData("h2 v1.20.2 True\n", "", "nodes", true, "h2")]
    [InlineData("h4 v1.20.2 True", "h4 v1.19.16 True", "versions", true, "h4 v1.19.16")]
    [InlineData("h5 v1.20.2 True\n", "h5 v1.20.2 True\nleft v1.19.16 False\n", "versions", true, "left v1.19.16")]
    [InlineData("h4 v1.20.2 True", "h4 v1.22.0 True", "versions", true, "h4 v1.22.0")]
    public async Task CheckAsync_NodeDoesNotFit_NamesIt(string right, string wrong, string check, bool blocks, string item)
    {
        var found = (await CheckAsync(Nodes.Replace(right, wrong, StringComparison.Ordinal))).Single(f => f.Fix is not null);

        Assert.Equal((check, blocks), (found.Check.Key, found.Blocks));
        Assert.Equal([item], found.Items);
    }

    [Fact]
    public async Task CheckAsync_PackageLacksTheImageOfPause_NamesIt()
    {
        var findings = await CheckAsync(Nodes, m => Complete(m) with { Images = [.. Complete(m).Images.SkipLast(1)] });

        var found = findings.Single(f => f.Fix is not null);
        Assert.Equal(("package", true), (found.Check.Key, found.Blocks));
        Assert.Equal(["k8s.gcr.io/pause:3.4.1"], found.Items);
    }

    [Fact]
    public void Commands_MinorWithRemovedApis_SearchForThem()
    {
        Assert.DoesNotContain(ClusterChecks.Commands(Spec with { Version = KubernetesVersion.Parse("v1.21.2") }, 20), c =>
            c.Key == "objects"
        );
        Assert.Contains(
            "batch/v1beta1",
            ClusterChecks.Commands(Spec with { Version = KubernetesVersion.Parse("v1.25.0") }, 24).Single(c => c.Key == "objects").Script,
            StringComparison.Ordinal
        );
    }

    // kubeadm 1.33 installs etcd 3.5.24, and kubeadm 1.36 installs 3.6.8.
    [Theory]
    [InlineData("v1.33.0", "3.5.21", false, false, false)]
    [InlineData("v1.34.0", "3.5.21", true, true, true)]
    [InlineData("v1.34.0", "3.5.24", true, false, true)]
    [InlineData("v1.34.0", "3.5.26", true, false, false)]
    [InlineData("v1.34.0", "3.5.24", false, true, true)]
    [InlineData("v1.34.0", "3.5.26", false, false, false)]
    [InlineData("v1.36.0", "3.6.8", false, false, false)]
    [InlineData("v1.37.0", "3.5.32", true, true, true)]
    [InlineData("v1.37.0", "3.6.8", false, false, true)]
    [InlineData("v1.37.0", "3.6.11", false, false, false)]
    public void EtcdVersion_OlderThanTheNextOneNeeds_IsRefused(string version, string etcd, bool keptMasters, bool blocks, bool hasFix)
    {
        var spec = Samples.Spec(version) with { HasKeptMasters = keptMasters };

        var found = EtcdChecks.CheckVersion(spec, [.. Members().Select(m => m with { Version = etcd })]);

        Assert.Equal((etcd, blocks, hasFix), (found.Measured, found.Blocks, found.Fix is not null));
    }

    [Theory]
    [InlineData("3.5.21", "3.5.24")]
    [InlineData("3.5.24", "3.5.26")]
    public void EtcdVersion_OnlyRecommended_IsTheLimitOfTheWarning(string etcd, string limit)
    {
        var spec = Samples.Spec("v1.34.0") with { HasKeptMasters = true };

        Assert.Equal(limit, EtcdChecks.CheckVersion(spec, [.. Members().Select(m => m with { Version = etcd })]).Limit);
    }

    [Fact]
    public void EtcdVersion_MembersDiffer_IsRefused()
    {
        var members = Members();
        members[1] = members[1] with { Version = "3.5.29" };

        Assert.Equal(["h1 3.5.30", "h2 3.5.29", "h3 3.5.30"], EtcdChecks.CheckVersion(Samples.Spec("v1.34.0"), members).Items);
    }

    // Somebody starts a stopped upgrade again.
    [Theory]
    [InlineData("v1.22.0", "3.4.13", "3.5.0", false)]
    [InlineData("v1.34.0", "3.4.13", "3.5.30", true)]
    [InlineData("v1.34.0", "3.5.21", "3.6.4", true)]
    public void EtcdVersion_OneMemberHasTheNextOne_IsCompleted(string version, string old, string next, bool blocks)
    {
        var members = Members().Select((m, i) => m with { Version = i == 0 ? next : old });

        Assert.Equal(blocks, EtcdChecks.CheckVersion(Samples.Spec(version), [.. members]).Blocks);
    }

    [Fact]
    public void EtcdMembers_EachProblem_IsNamed()
    {
        var members = Members();
        members[0] = members[0] with { Member = members[0].Member with { Healthy = false } };
        members[1] = members[1] with { Learner = true };
        members[2] = members[2] with { Member = members[2].Member with { PeerUrl = "https://10.0.0.99:2380" } };
        members.Add(members[0] with { Member = new EtcdMember("9a", "", "https://10.0.0.98:2380", false) });

        var found = EtcdChecks.CheckMembers(Spec, members);

        Assert.True(found.Blocks);
        Assert.Equal(
            [
                "h1 is unhealthy",
                "h2 is still a learner",
                "h3 (https://10.0.0.99:2380) belongs to no master",
                "https://10.0.0.98:2380 was added but has not started",
                "h3 has no member",
            ],
            found.Items
        );
    }

    [Fact]
    public void EtcdAlarms_Active_IsRefused()
    {
        var full = Samples.Etcd(Spec.Members[0], false, new EtcdAlarm(EtcdAlarm.NoSpace, ""));

        Assert.Equal(["NOSPACE"], EtcdChecks.CheckAlarms([full, .. Members().Skip(1)]).Items);
        Assert.False(EtcdChecks.CheckAlarms(Members()).Blocks);
    }

    [Theory]
    [InlineData("v1.26.0", "kubeadm.k8s.io/v1beta2", false)]
    [InlineData("v1.27.0", "kubeadm.k8s.io/v1beta2", true)]
    [InlineData("v1.37.0", "kubeadm.k8s.io/v1beta3", true)]
    [InlineData("v1.37.0", "kubeadm.k8s.io/v1beta4", false)]
    public void Configuration_FormatThatKubeadmNoLongerReads_IsRefused(string version, string api, bool blocks) =>
        Assert.Equal(
            blocks,
            ConfigurationChecks.CheckApi(KubernetesVersion.Parse(version), Read($"apiVersion: {api}\nkind: ClusterConfiguration\n")).Blocks
        );

    // The old name of cluster-signing-duration is replaced during the upgrade.
    [Fact]
    public void Settings_OfTheNextVersion_NameWhatItNoLongerHas()
    {
        const string Text = """
            apiServer:
              extraArgs:
                enable-admission-plugins: NodeRestriction,PodSecurityPolicy
                feature-gates: TTLAfterFinished=true,KubeletTracing=true
                insecure-port: "0"
            apiVersion: kubeadm.k8s.io/v1beta3
            controllerManager:
              extraArgs:
                experimental-cluster-signing-duration: 867834h
            featureGates:
              IPv6DualStack: true
            kind: ClusterConfiguration
            ---
            kind: KubeletConfiguration
            featureGates:
              RuntimeClass: true
            """;

        Assert.Equal(
            [
                "apiServer: --enable-admission-plugins=PodSecurityPolicy",
                "apiServer: --feature-gates=TTLAfterFinished",
                "apiServer: --insecure-port",
                "ClusterConfiguration: featureGates.IPv6DualStack",
                "KubeletConfiguration: featureGates.RuntimeClass",
            ],
            ConfigurationChecks.CheckSettings(KubernetesVersion.Parse("v1.25.0"), Read(Text)).Items
        );
        Assert.Empty(ConfigurationChecks.CheckSettings(KubernetesVersion.Parse("v1.23.0"), Read(Text)).Items);
    }

    // From v1beta4 on, arguments are a list.
    [Theory]
    [InlineData("v1.36.0", false)]
    [InlineData("v1.37.0", true)]
    public void Settings_EtcdWithAnExperimentalFlag_IsRefusedBeforeEtcd37(string version, bool blocks)
    {
        const string Text = """
            apiVersion: kubeadm.k8s.io/v1beta4
            etcd:
              local:
                extraArgs:
                - name: experimental-initial-corrupt-check
                  value: "true"
            kind: ClusterConfiguration
            """;

        Assert.Equal(blocks, ConfigurationChecks.CheckSettings(KubernetesVersion.Parse(version), Read(Text)).Blocks);
    }

    [Theory]
    [InlineData("", false, 0)]
    [InlineData("empty-dir default/cache|\nempty-dir default/other|\n", true, 1)]
    [InlineData("empty-dir kube-system/metrics-server-a|map[k8s-app:metrics-server]\n", false, 0)]
    [InlineData("alone default/shell\n", true, 1)]
    public void Pods_ThatADrainCannotMove_AreRefused(string output, bool blocks, int items)
    {
        var found = PodChecks.CheckPods(Spec, output);

        Assert.Equal((blocks, items), (found.Blocks, found.Items.Count));
        Assert.Equal(items > 0, found.Fix is not null);
    }

    [Fact]
    public void Pods_OfTheOnlyNode_DoNotMatter() =>
        Assert.Null(PodChecks.CheckPods(Samples.Spec(masters: 1, workers: 0), "alone default/shell\n").Fix);

    [Fact]
    public void Objects_AppliedWithARemovedApi_AreAWarning()
    {
        var found = PodChecks.CheckObjects(KubernetesVersion.Parse("v1.25.0"), "batch/v1beta1 CronJob default/report\n");

        Assert.False(found.Blocks);
        Assert.Equal(["CronJob default/report (batch/v1beta1)"], found.Items);
    }

    [Theory]
    [InlineData("policy/v1beta1 PodSecurityPolicy /restricted\n", false, true)]
    [InlineData("batch/v1beta1 CronJob default/report\n", true, false)]
    [InlineData("batch/v1beta1 CronJob default/report\npolicy/v1beta1 PodSecurityPolicy /restricted\n", true, true)]
    public void Objects_OfAKindThatEnds_GetAdviceOfTheirOwn(string output, bool hasOldVersions, bool hasPolicies)
    {
        var fix = PodChecks.CheckObjects(KubernetesVersion.Parse("v1.25.0"), output).Fix!;

        Assert.Equal(hasOldVersions, fix.English.Contains("Change apiVersion", StringComparison.Ordinal));
        Assert.Equal(hasPolicies, fix.English.Contains("Pod Security admission", StringComparison.Ordinal));
    }

    private static List<EtcdMemberState> Members() => [.. Spec.ControlPlane.Select(m => Samples.Etcd(m))];

    private static List<ConfigurationNode> Read(string text) => ConfigurationText.Read(text);

    /// <summary>With the images that kubeadm 1.21 needs.</summary>
    internal static PackageManifest Complete(PackageManifest package) =>
        package with
        {
            Images =
            [
                .. new[] { "apiserver", "controller-manager", "scheduler", "proxy" }.Select(n => $"k8s.gcr.io/kube-{n}:{package.Version}"),
                "k8s.gcr.io/etcd:3.4.13-0",
                "k8s.gcr.io/coredns/coredns:v1.8.0",
                "k8s.gcr.io/pause:3.4.1",
            ],
        };

    private static Task<IReadOnlyList<Finding>> CheckAsync(
        string nodes,
        Func<PackageManifest, PackageManifest>? manifest = null,
        string version = "v1.21.2",
        string restored = "no\n",
        string? etcd = null
    )
    {
        var package = Samples.OtherPackage(version, manifest ?? Complete);
        var input = new PlanInput(Samples.ClusterId, Spec with { Version = package.Manifest.Version }, package);
        return ClusterChecks.CheckAsync(
            input,
            Spec.Members,
            Spec.Members[0],
            ClusterChecks.Commands(input.Spec, Spec.Version.Minor),
            null,
            command =>
                Task.FromResult(
                    FakeSessions.Ok(
                        command.Key switch
                        {
                            "nodes" => nodes,
                            "restored" => restored,
                            "etcd" => etcd ?? Etcdctl.Running(("h1", "3.4.13"), ("h2", "3.4.13"), ("h3", "3.4.13")),
                            "configuration" => Configuration,
                            _ => "",
                        }
                    )
                )
        );
    }
}
