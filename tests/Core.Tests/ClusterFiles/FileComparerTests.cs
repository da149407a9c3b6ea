using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using ClusterPanel.Core.Changes;
using ClusterPanel.Core.ClusterFiles;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubernetes;

namespace ClusterPanel.Core.Tests.ClusterFiles;

/// <summary>The cluster is blue, with the masters h1 to h3 and the workers h4 and h5. The fields of a spec begin in line 5.</summary>
public sealed class FileComparerTests
{
    private const string Head = "apiVersion: clusterpanel/v1\nkind: Cluster\nmetadata: {name: blue}\nspec:\n  ";
    private const string Kubeadm = "kubeadmConfiguration: '{apiVersion: kubeadm.k8s.io/v1beta4, kind: ClusterConfiguration, ";
    private const string Kubelet = "kubeadmConfiguration: '{apiVersion: kubelet.config.k8s.io/v1beta1, kind: KubeletConfiguration, ";
    private const string NewHead =
        "apiVersion: clusterpanel/v1\nkind: Cluster\nmetadata: {name: new}\nspec:\n  version: 1.34\n  masters: [192.0.2.1]\n  ";
    private static readonly string[] OddTexts =
    [
        "null",
        "~",
        "1.30",
        "no",
        "a: b",
        " a",
        "a ",
        "# a",
        "a\r\nb\r\n",
        "a\n\n\n",
        "\n a\nb",
        "a \nb",
        "a\n\tb",
        "'\"\\",
        "节点\n😀",
        "- a",
        "*a",
        "a\n---\nb",
        "a\u0085b",
    ];

    private readonly Cluster _cluster = Samples.Cluster();
    private readonly FakeClusterStore _clusters = new();
    private readonly FakePackageStore _packages = new(
        Samples.Package(),
        Samples.OtherPackage("v1.21.3"),
        Samples.OtherPackage("v1.22.1"),
        Samples.OtherPackage("v1.31.1")
    );
    private readonly List<Host> _hosts = [.. Enumerable.Range(1, 8).Select(Samples.Host)];

    public FileComparerTests() => _clusters.Clusters.Add(_cluster);

    [Fact]
    public async Task Compare_FileHasTheGeneratedNameOfANode_ChangesNothing()
    {
        _hosts[3].Name = "host-10-0-0-14";
        _hosts[3].Rename("h4");

        Assert.Empty(
            (await CompareAsync(new ApplyRequest(Head + "{masters: [h1, h2, h3], workers: [host-10-0-0-14, h5]}") { Prune = true })).Changes
        );
    }

    [Fact]
    public async Task Compare_SpareHostHasTakenTheNameOfANode_ChangesNothing()
    {
        _hosts[3].Name = "host-10-0-0-14";
        _hosts[5].Name = "host-10-0-0-16";
        _hosts[5].Rename("h4");

        Assert.Empty((await CompareAsync(new ApplyRequest(Head + "{masters: [h1, h2, h3], workers: [h4, h5]}") { Prune = true })).Changes);
    }

    [Fact]
    public async Task Compare_EverythingDiffers_DeadMastersLeaveFirstAndOthersLast()
    {
        const string Spec =
            "{version: 1.22, masters: [h1, h6, h7], workers: [{host: h4, labels: [a=b]}], extraSans: [k8s.example], etcdQuotaGiB: 4, "
            + "encryptsSecrets: yes, backups: {cron: 0 2 * * *}}";

        var changes = (await CompareAsync(new ApplyRequest(Head + Spec) { Prune = true, PoweredOff = ["h3", "h5"] })).Changes;

        Assert.Equal(
            [
                "remove-dead-masters",
                "add",
                "label a=b",
                "ChangeApiServerNames",
                "ChangeEtcdQuota",
                "ChangeSettings",
                "UpgradeCluster",
                "remove",
                "backups",
            ],
            changes.Select(c => c.Key)
        );
        Assert.Equal([Samples.HostId(3)], Assert.IsType<RemoveNodes>(changes[0].Change).MasterHostIds);
        Assert.Matches(@"^-version: v1.20.2\n\+version: v1.21.3 → v1.22.1\n(\+package: .*SHA-256.*\n){2}$", changes[6].Difference);
        var last = Assert.IsType<RemoveNodes>(changes[^2].Change);
        Assert.Equal((Samples.HostId(2), Samples.HostId(5)), (last.MasterHostIds.Single(), last.PoweredOff.Single()));
    }

    [Theory]
    [InlineData("{timeZone: Asia/Shanghai}", "0 2 * * *")]
    [InlineData("{cron: 0 * * * *}", "0 * * * *")]
    [InlineData("{cron: ''}", null)]
    public async Task Compare_NewClusterWithBackups_StoresTheScheduleWithTheCreation(string backups, string? cron)
    {
        var creation = Assert.Single((await CompareAsync(new ApplyRequest($"{NewHead}backups: {backups}"))).Changes);

        Assert.Equal(cron, creation.Schedule!.Cron);
    }

    [Theory]
    [InlineData(false, "workers: []")]
    [InlineData(true, "")]
    public async Task Compare_NoPruneOrNoListOfWorkers_TheyStayAndAreNamed(bool prune, string workers)
    {
        var found = await CompareAsync(new ApplyRequest($"{Head}masters: ['h[1-3]']\n  {workers}") { Prune = prune });

        Assert.Empty(found.Changes);
        Assert.Contains("h4, h5.", Assert.Single(found.Notes).English, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("1.31")]
    [InlineData("1.31.9")]
    public async Task Compare_FieldOnlyOfTheNewVersion_FollowsTheUpgrade(string version)
    {
        _cluster.Spec = Samples.Spec("v1.30.2");

        var found = await CompareAsync($"{{version: {version}, " + Kubeadm + "apiServer: {extraEnvs: [{name: A, value: b}]}}'}");

        Assert.Equal(["UpgradeCluster", "ChangeSettings"], found.Changes.Select(c => c.Key));
    }

    [Fact]
    public async Task Compare_PackagesAndHostsAreMissing_NamesThem()
    {
        _cluster.Spec = Samples.Spec("v1.29.2");

        var found = await CompareAsync("{version: v1.32.4, workers: ['10.9.0.1-2:2222']}");

        Assert.Equal(["1.30", "1.32.4"], found.Builds.Select(b => b.Version));
        Assert.Equal([("10.9.0.1", 2222), ("10.9.0.2", 2222)], found.Unready.Select(h => (h.Wanted.Address, h.Wanted.Port)));
    }

    [Theory]
    [InlineData("a=1 b=2", "b=3", "b=3 a-")]
    [InlineData("a=1", "", "a-")]
    [InlineData(null, "node-role.kubernetes.io/master:NoSchedule-", "node-role.kubernetes.io/master:NoSchedule-")]
    [InlineData("node-role.kubernetes.io/master:NoSchedule-", "", "node-role.kubernetes.io/master:NoSchedule")]
    [InlineData("node-role.kubernetes.io/master:NoSchedule", "", "node-role.kubernetes.io/master:NoSchedule-", true)]
    public async Task Compare_LabelsDiffer_OneChangeSettlesIt(string? before, string wanted, string change, bool onMasters = false)
    {
        _cluster.Spec = _cluster.Spec with { WorkloadsOnMasters = onMasters };
        var spec = $"masters: [{{host: h1, labels: ['{wanted}']}}]";
        Label(before);
        Assert.Equal(change, Assert.IsType<ChangeNodeLabels>(Assert.Single((await CompareAsync(spec)).Changes).Change).Labels);

        Label(NodeLabels.Change(before, change));
        Assert.Empty((await CompareAsync(spec)).Changes);

        void Label(string? labels) => _cluster.Spec = _cluster.Spec with { Members = [_cluster.Spec.Members[0] with { Labels = labels }] };
    }

    [Fact]
    public async Task Compare_SecretsAndOwnSpellingOfKubeadm_AreNoChangeTheSecondTime()
    {
        var request = new ApplyRequest(
            Head
                + "{registries: [{host: r.example, user: u, passwordFrom: 'env:P'}], "
                + Kubeadm
                + "apiServer: {certSANs: [a.example], extraArgs: {v: 2}}}'}"
        )
        {
            Secrets = new Dictionary<string, byte[]> { ["env:P"] = [.. "canary\n"u8] },
        };
        var changes = (await CompareAsync(request)).Changes;
        Assert.Equal("+a.example\n", changes[0].Difference);
        Assert.DoesNotContain("canary", changes[1].Difference, StringComparison.Ordinal);

        _cluster.Spec = (ClusterSpec)Assert.IsType<ChangeSettings>(changes[1].Change).Settings;

        Assert.Equal("canary"u8, _cluster.Spec.Registries![0].Password!.Content!);
        Assert.Empty((await CompareAsync(request)).Changes);
        Assert.Single(
            (await CompareAsync(request with { Secrets = new Dictionary<string, byte[]> { ["env:P"] = [.. "other"u8] } })).Changes
        );
    }

    [Theory]
    [InlineData(
        "version: 1.20\n  podSubnet: 10.1.0.0/16",
        "Line 6, spec.podSubnet: This field cannot change on a running cluster. Set it to 100.64"
    )]
    [InlineData("kubeProxyMode: IPVS", "Line 5, spec.kubeProxyMode: This field cannot change")]
    [InlineData("allowCgroupV1: true", "Line 5, spec.allowCgroupV1: This can only")]
    [InlineData("workers:\n  - h4\n  - h1", "Line 7, spec.workers[1]: The role of h1 cannot change")]
    [InlineData("workers: [h4, H4]", "Line 5, spec.workers[1]: h4 is listed more than once")]
    [InlineData("workers: [{host: h4, address: 10.9.9.9}]", "Line 5, spec.workers[0].address: The panel reaches h4 at")]
    [InlineData("workers: [{host: h4, nodeAddress: 10.9.9.9}]", "Line 5, spec.workers[0].nodeAddress: This field cannot")]
    [InlineData("workers: [{address: 10.9.9.9}]", "Line 5, spec.workers[0].host: This field is required")]
    [InlineData("workers: h4", "Line 5, spec.workers: Write a list")]
    [InlineData("wokers: []", "Line 5, spec.wokers: There is no such field. Did you mean workers?")]
    [InlineData("version: latest", "Line 5, spec.version: Write a value such as")]
    [InlineData("version: 1.19", "Line 5, spec.version: ")]
    [InlineData("version: 1.23", "Line 5, spec.version: The panel has no suitable package of Kubernetes 1.23")]
    [InlineData("version: 1.21\n  addOns: [metric-server]", "Line 6, spec.addOns: ")]
    [InlineData("etcdQuotaGiB: 9", "Line 5, spec.etcdQuotaGiB: ")]
    [InlineData("backups:\n    cron: daily", "Line 6, spec.backups.cron: ")]
    [InlineData("ssh: {passwd: canary}", "Line 5, spec.ssh.passwd: A cluster file contains no secrets")]
    [InlineData("registries: [{host: a.example, user: u, passwordFrom: canary}]", "Line 5, spec.registries[0].passwordFrom: Write a value")]
    [InlineData("files: [{path: /etc/kubernetes/files/a}]", "Line 5, spec.files[0].contentFrom: The panel has not stored this secret")]
    [InlineData("version: 1.20\n  version: 1.21", "Line 6: ")]
    [InlineData("workers:\n\t- h4", "Line 6: ")]
    public async Task Compare_WrongFile_NamesLineFieldAndFix(string spec, string error)
    {
        var invalid = await Assert.ThrowsAsync<InvalidInputException>(() => CompareAsync(spec));

        Assert.StartsWith(error, invalid.Message, StringComparison.Ordinal);
        Assert.DoesNotContain("canary", invalid.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("utf-8")]
    [InlineData("utf-16")]
    [InlineData("utf-16BE")]
    public void Read_AsPeopleSaveIt_EqualsTheCleanFile(string name)
    {
        const string Saved =
            "---\n# 集群\n"
            + Head
            + "version: 1.30 # now\n  workers:\n  - &a {host: h4, labels: [a=b]}\n  - {<<: *a, host: h5}\n  addOns:\n---\n";
        var encoding = Encoding.GetEncoding(name);

        var file = new ClusterFile(PastedText.Decode([.. encoding.GetPreamble(), .. encoding.GetBytes(Saved.ReplaceLineEndings("\r\n"))]));

        Assert.Equal(
            """{"version":"1.30","workers":[{"host":"h4","labels":["a=b"]},{"host":"h5","labels":["a=b"]}]}""",
            ClusterFile.Fields(file.Spec).ToJsonString()
        );
    }

    [Fact]
    public async Task Export_RandomSettings_IsNoChangeAndHasEverySetting()
    {
        HashSet<string> varied = [];
        foreach (var random in Enumerable.Range(1, 200).Select(seed => new Random(seed)))
        {
            _cluster.Spec = await new SettingSecrets(_clusters).IdentifyAsync(
                _cluster.Id,
                RandomSpec(random),
                TestContext.Current.CancellationToken
            );

            var text = new FileExport(_hosts, []).Of(_cluster.Spec, null);

            Assert.DoesNotContain("canary", text, StringComparison.Ordinal);
            Assert.Empty((await CompareAsync(new ApplyRequest(text) { Prune = true })).Changes);
            var stored = new ClusterSettings
            {
                Files = _cluster.Spec.Files,
                Registries = _cluster.Spec.Registries,
                ImageProxy = _cluster.Spec.ImageProxy,
            };
            Assert.Equal(Json(_cluster.Spec).ToJsonString(), Json(FileSettings.Read(new(text), stored, null)).ToJsonString());
            varied.UnionWith(Json(_cluster.Spec).Where(f => !JsonNode.DeepEquals(f.Value, Json(new())[f.Key])).Select(f => f.Key));
        }

        Assert.Equal(typeof(ClusterSettings).GetProperties().Select(p => p.Name).Order(), varied.Order());

        static JsonObject Json(ClusterSettings settings) => JsonSerializer.SerializeToNode(settings)!.AsObject();
    }

    [Fact]
    public async Task Compare_DamagedExport_IsReadOrRefused()
    {
        var refused = 0;
        foreach (var random in Enumerable.Range(1, 500).Select(seed => new Random(seed)))
        {
            var text = new FileExport(_hosts, []).Of(_cluster.Spec, null);
            var at = random.Next(text.Length - 5);
            var damaged = text.Remove(at, random.Next(5)).Insert(at, OddTexts[random.Next(OddTexts.Length)]);

            var error = await Record.ExceptionAsync(() => CompareAsync(new ApplyRequest(damaged)));

            Assert.True(error is null or InvalidInputException, $"{error}\n{damaged}");
            refused += error is null ? 0 : 1;
        }

        Assert.InRange(refused, 100, 499);
    }

    private static ClusterSpec RandomSpec(Random random)
    {
        var secret = ClusterSecret.Of([.. "canary"u8]);
        return Samples.Spec() with
        {
            Members =
            [
                .. Samples
                    .Spec()
                    .Members.Select(m =>
                        m with
                        {
                            Labels = Any(null, "a=1", "a= gpu=true:NoSchedule"),
                            Address = Any(m.Address, "192.168.0.9"),
                        }
                    ),
            ],
            PodSubnet = $"10.{random.Next(90)}.0.0/16",
            ServiceSubnet = $"172.{random.Next(16, 32)}.0.0/16",
            DnsDomain = Any("no", "k8s.example"),
            ApiServerName = Any("api.example", "apiserver.cluster.local"),
            VirtualIp = $"10.200.0.{random.Next(1, 250)}",
            FloatingIp = Any(null, Samples.FloatingIp),
            GatewayIp = Any(null, Samples.GatewayIp),
            ExtraSans = Any<string[]>([], ["*.example.org", "10.1.1.1"]),
            PodInterface = Any(null, "^(eth0|bond.+)$"),
            PodMtu = Any<int?>(null, 1400),
            LoadBalancer = Any<LoadBalancerKind?>(null, LoadBalancerKind.Ipvs, LoadBalancerKind.Nftables),
            KubeProxyMode = Any(Enum.GetValues<KubeProxyMode>()),
            CertificateYears = random.Next(1, 101),
            EtcdQuotaGiB = Any<int?>(null, 1, 8),
            AllowsCgroupV1 = Any(true, false),
            KubeadmConfiguration = Any(null, Any(OddTexts)),
            Patches = Any<KubeadmPatch[]?>(
                null,
                [new("etcd", Any(OddTexts)) { Type = Any(Enum.GetValues<PatchType>()), Nodes = Any<string[]?>(null, ["h1"]) }]
            ),
            WithoutKubeProxy = Any(true, false),
            WithoutCoreDns = Any(true, false),
            WorkloadsOnMasters = Any(true, false),
            AddOns = [new("metallb", [])],
            LoadBalancerIps = Any<string[]?>(null, ["10.0.0.200-10.0.0.220", "10.0.0.240/30"]),
            Metrics = Any(true, false),
            Hardening = Any<HardeningProfile?>(null, new(HardeningLevel.Standard), new(HardeningLevel.Strict)),
            Files = Any<MasterFile[]?>(null, [new("/etc/kubernetes/files/a", secret)]),
            AuditLog = Any(
                null,
                new AuditLog
                {
                    Policy = Any(null, Any(OddTexts)),
                    MaxAgeDays = random.Next(99),
                    MaxBackups = random.Next(99),
                    MaxSizeMiB = random.Next(99),
                }
            ),
            EncryptsSecrets = Any(true, false),
            DataDirectory = Any(null, "/data"),
            ImageProxy = Any(
                null,
                new("http://a.example"),
                new ImageProxy("http://b.example:3128")
                {
                    User = "me",
                    Password = secret,
                    NoProxy = [".lan"],
                }
            ),
            Registries = Any<Registry[]?>(
                null,
                [
                    new("r.example:5000")
                    {
                        Ca = Any(OddTexts),
                        User = Any(OddTexts),
                        Password = secret,
                    },
                    new("docker.io") { Mirrors = ["https://r.example:5000"] },
                ]
            ),
        };

        T Any<T>(params T[] values) => values[random.Next(values.Length)];
    }

    [Theory]
    [InlineData(Kubelet + "maxPod: 150}'", "KubeletConfiguration.maxPod does not exist. The most similar field is maxPods.")]
    [InlineData(
        Kubeadm + "apiServer: {extraArg: []}}'",
        "apiServer.extraArg does not exist. The most similar field is apiServer.extraArgs."
    )]
    [InlineData(
        "kubeadmConfiguration: '{apiVersion: kubeproxy.config.k8s.io/v1alpha1, kind: KubeProxyConfiguration, ipvs: {strictArp: true}}'",
        "Its name is ipvs.strictARP."
    )]
    [InlineData("patches: [{target: kubeletconfiguration, text: 'maxPod: 1'}]", "maxPod does not exist")]
    [InlineData("patches: [{target: etcd, text: \"spec:\\n\\_\\_priority: 1\"}]", "Line 2 of the text has the character U+00A0")]
    [InlineData("auditLog: {enabled: true, policy: \"```\\nkind: Policy\\n```\"}", "Line 1 of the text is a code fence")]
    [InlineData("podInterface: can-reach=10.0.0.1", "Leave it out")]
    [InlineData("podInterface: first-found", "Leave it out")]
    [InlineData("podInterface: 10.0.0.1", "Leave it out")]
    public async Task Compare_NewClusterWithAMistake_IsRefusedWithoutHostsOrPackage(string field, string error)
    {
        var e = await Assert.ThrowsAsync<InvalidInputException>(() => CompareAsync(new ApplyRequest(NewHead + field)));

        Assert.Contains(error, Assert.Single(e.Errors).Message.English, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(Kubelet + "userNamespaces: {idsPerPod: 65536}}'")]
    [InlineData("patches: [{target: etcd, text: \"spec: {} #\\_“x”\", nodes: [alder]}]")]
    [InlineData("kubeadmConfiguration: |\n    ```\n    apiVersion:\u00a0kubeadm.k8s.io/v1beta4\n    kind: “InitConfiguration”\n    ```")]
    public async Task Compare_NewClusterWithValidTexts_CreatesIt(string field) =>
        Assert.Single((await CompareAsync(new ApplyRequest(NewHead + field))).Changes);

    [Fact]
    public async Task Compare_FileDoesNotNameADefaultAddOn_KeepsItUnlessItIsLeftOut()
    {
        _cluster.Spec = _cluster.Spec with { AddOns = [new("local-path", []), new("shop", [])] };

        Assert.Empty((await CompareAsync("{addOns: [shop], withoutAddOns: [metrics-server]}")).Changes);
        var refusal = await Assert.ThrowsAsync<InvalidInputException>(() => CompareAsync("withoutAddOns: [local-path]"));
        Assert.Matches("spec.withoutAddOns: .*local-path", refusal.Message);
    }

    [Fact]
    public async Task Compare_FirstAddressesForServices_FollowMetalLbFromTheNamedPackage()
    {
        const string Ranges = "loadBalancerIps: [10.0.0.200-10.0.0.220]";
        var package = Samples.OtherPackage(Samples.OldVersion, m => m with { AddOns = [new("metallb", [])] });
        _packages.Packages.Add(package);

        var changes = (await CompareAsync($"{{package: {package.Id}, {Ranges}}}")).Changes;

        Assert.Equal(["ApplyAddOns", "ChangeSettings"], changes.Select(c => c.Key));
        var refusal = await Assert.ThrowsAsync<InvalidInputException>(() => CompareAsync(Ranges));
        Assert.Matches("spec.loadBalancerIps: .*metallb", refusal.Message);
    }

    [Fact]
    public async Task Compare_OtherImages_LoadsTheUploadedAndRemovesTheUnlisted()
    {
        _clusters.Clusters[0].Spec = _clusters.Clusters[0].Spec with { Images = [FakeImageStore.Image("shop:1.0")] };

        var change = Assert.Single((await CompareAsync("  images: [shop:2.0]")).Changes);

        Assert.Equal("-docker.io/library/shop:1.0\n+docker.io/library/shop:2.0\n", change.Difference);
        var unknown = await Assert.ThrowsAsync<InvalidInputException>(() => CompareAsync("  images: [shop:3.0]"));
        Assert.Contains("images upload", unknown.Message, StringComparison.Ordinal);
    }

    private Task<FileComparison> CompareAsync(string spec) => CompareAsync(new ApplyRequest(Head + spec));

    private Task<FileComparison> CompareAsync(ApplyRequest request) =>
        new FileComparer(
            _clusters,
            new FakeDeploymentStore(TimeProvider.System, _clusters),
            new FakeHostStore(_hosts),
            _packages,
            new FakeImageStore { Images = { FakeImageStore.Image("shop:2.0") } },
            new FakeBackupStore(),
            TimeProvider.System
        ).CompareAsync(request, TestContext.Current.CancellationToken);
}
