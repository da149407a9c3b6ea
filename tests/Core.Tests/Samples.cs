using System.Collections.Concurrent;
using System.Globalization;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Etcd;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Packages;
using ClusterPanel.Core.Pki;
using ClusterPanel.Core.Plans;
using ClusterPanel.Core.Steps;
using ClusterPanel.Core.Tests.PodNetworks;
using ClusterPanel.EndToEnd.Faults;

namespace ClusterPanel.Core.Tests;

/// <summary>A cluster of three masters and two workers, h1 to h5 at 10.0.0.11 to 10.0.0.15, with fixed identities.</summary>
internal static class Samples
{
    public const string OldVersion = "v1.20.2";
    public const string NewVersion = "v1.31.0";

    /// <summary>A version whose packages contain Docker.</summary>
    public const string DockerVersion = "v1.18.3";

    public const string FloatingIp = "10.0.0.100";
    public const string GatewayIp = "10.0.0.101";

    public static readonly Guid PanelId = new("aaaaaaaa-0000-4000-8000-000000000001");
    public static readonly Guid ClusterId = new("bbbbbbbb-0000-4000-8000-000000000002");
    public static readonly Guid DeploymentId = new("cccccccc-0000-4000-8000-000000000003");
    public static readonly Guid PackageId = new("dddddddd-0000-4000-8000-000000000004");
    public static readonly Guid CredentialId = new("eeeeeeee-0000-4000-8000-000000000005");
    public static readonly RsaKeys Keys = new(RelatedRsaKeys.Next);
    public static readonly DateTimeOffset Now = new(2026, 1, 2, 3, 4, 5, TimeSpan.Zero);

    public static readonly Fence Fence = new(PanelId, ClusterId, 7, "panel-1:42:abcd");

    private static readonly ConcurrentDictionary<(string Version, int Masters), IReadOnlyList<Stage>> BuiltStages = new();

    /// <summary>Clusters that cannot be changed, and the messages for their operators.</summary>
    public static TheoryData<ClusterStatus, string> NotReady { get; } =
        new()
        {
            { ClusterStatus.Creating, "The creation of cluster blue is incomplete. Resume it first, or clean up." },
            { ClusterStatus.Resetting, "The reset of cluster blue is incomplete. Resume it first." },
            { ClusterStatus.Removed, "Cluster blue was reset and no longer has nodes." },
        };

    public static Guid HostId(int number) => new($"00000000-0000-4000-8000-{number.ToString("D12", CultureInfo.InvariantCulture)}");

    public static ClusterMember Member(int number, NodeRole role, LoadBalancerKind? balancer = null) =>
        new(HostId(number), $"h{number}", $"h{number}", $"10.0.0.{10 + number}", role, balancer);

    /// <summary>Masters first, then workers: the first with nftables, the others with IPVS.</summary>
    public static ClusterSpec Spec(string version = OldVersion, int masters = 3, int workers = 2) =>
        new()
        {
            Name = "blue",
            PackageId = PackageId,
            Version = KubernetesVersion.Parse(version),
            Runtime = Runtime(version),
            CgroupDriver = Runtime(version) == RuntimeKind.Docker ? CgroupDriver.Cgroupfs : CgroupDriver.Systemd,
            CniManifest = "conf/net/cni.yaml",
            Members =
            [
                .. Enumerable.Range(1, masters).Select(i => Member(i, NodeRole.ControlPlane)),
                .. Enumerable
                    .Range(1, workers)
                    .Select(i => Member(masters + i, NodeRole.Worker, i == 1 ? LoadBalancerKind.Nftables : LoadBalancerKind.Ipvs)),
            ],
        };

    public static OfflinePackage Package(string version = OldVersion, params string[] brought)
    {
        var repository = KubernetesVersion.Parse(version).IsAtLeast(1, 25) ? "registry.k8s.io" : "k8s.gcr.io";
        return new()
        {
            Id = PackageId,
            FileName = $"kube{version[1..]}-amd64.tar.gz",
            Path = $"/srv/packages/kube{version[1..]}-amd64.tar.gz",
            Size = 250L * 1048576,
            Sha256 = "0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef",
            Manifest = new PackageManifest
            {
                Version = KubernetesVersion.Parse(version),
                Architecture = "amd64",
                CniManifests = ["conf/net/cni.yaml"],
                CniTexts = new Dictionary<string, string> { ["conf/net/cni.yaml"] = Manifests.NewFlannel },
                Binaries = ["crictl", "kubeadm", "kubectl", "kubelet", .. brought],
                Images =
                [
                    $"{repository}/kube-apiserver:{version}",
                    $"{repository}/etcd:3.5.0-0",
                    $"{repository}/pause:3.2",
                    $"{repository}/pause:3.10",
                ],
                Files = new Dictionary<string, long>
                {
                    ["bin/kubeadm"] = 100L * 1048576,
                    ["images/images.tar"] = 600L * 1048576,
                    [Runtime(version) == RuntimeKind.Docker ? "docker/docker.tgz" : "containerd/cri-containerd-cni-linux.tar.gz"] = 0,
                },
            },
        };
    }

    /// <summary>The package of another version, with an ID of its own.</summary>
    public static OfflinePackage OtherPackage(string version, Func<PackageManifest, PackageManifest>? change = null)
    {
        var package = Package(version);
        return new()
        {
            FileName = package.FileName,
            Path = package.Path,
            Size = package.Size,
            Sha256 = package.Sha256,
            Manifest = change is null ? package.Manifest : change(package.Manifest),
        };
    }

    private static RuntimeKind Runtime(string version) =>
        KubernetesVersion.Parse(version).IsAtLeast(1, 20) ? RuntimeKind.Containerd : RuntimeKind.Docker;

    public static PlanInput Input(string version = OldVersion, int masters = 3, int workers = 2) =>
        new(ClusterId, Spec(version, masters, workers), Package(version));

    /// <summary>The cluster of that spec.</summary>
    public static Cluster Cluster(string version = OldVersion, int masters = 3, int workers = 2) =>
        new()
        {
            Id = ClusterId,
            Name = "blue",
            Spec = Spec(version, masters, workers),
            Status = ClusterStatus.Ready,
            CreatedAt = Now,
        };

    /// <summary>
    /// A stage for every step: for creating and resetting the cluster, and for removing its last master and first worker. They are built
    /// once for all tests, because this takes a dozen plans.
    /// </summary>
    public static IReadOnlyList<Stage> Stages(string version = OldVersion, int masters = 3) =>
        BuiltStages.GetOrAdd((version, masters), key => [.. BuildStages(key.Version, key.Masters)]);

    // Those that only a broken cluster needs, or one with optional settings.
    private static IEnumerable<Stage> RemedyStages(PlanInput input)
    {
        var plan = new PlanBuilder(input);
        IStep[] steps =
        [
            new KeepNodeName(),
            new SetKubeletStateAside(),
            new RepairContainerd(),
            new AcceptPodPackets(),
            new FreePodAddresses(),
            new SetEtcdDataAside(),
        ];
        Array.ForEach([.. steps, new RestartWithNewCertificates(), new AwaitControlPlane()], s => plan.Run(s).On(input.Spec.Members[0]));
        IStep[] ofAdopted =
        [
            new PassOnAdminKubeconfig(),
            new RecordNode(),
            new HoldSystemPackages(),
            new StopLvscare(),
            new TakeOverKubelet(),
        ];
        Array.ForEach([.. ofAdopted, new StoreEndpoint(), new AwaitKubeProxy(), new CopyImages()], s =>
            plan.Run(s).On(input.Spec.Members[0])
        );
        plan.Run(new SplitPackage()).On(input.Spec.Members[0]);
        plan.Run(new AdmitAdminGroup()).On(input.Spec.Members[0]);
        plan.Run(new UnbindRevoked()).On(input.Spec.Members[0]);
        plan.Run(new VerifyOldAdminRefused()).On(input.Spec.Members[0]);
        plan.Run(new CopyImagesOfNodes()).On(input.Spec.Members[0]);
        var network = Upgrades.NetworkSamples.Update();
        plan.Run(new TryPodTraffic()).On(input.Spec.Members[0]);
        plan.Run(new ChangeNetworkObjects(), NetworkScripts.Forward(network)).On(input.Spec.Members[0]);
        plan.Run(new ReplaceNetworkPod(), NetworkScripts.Of(network)).On(input.Spec.Members[0]);
        plan.Run(new SettleNetwork(goesBack: false), NetworkScripts.Finish(network)).On(input.Spec.Members[0]);
        plan.Run(new SettleNetwork(goesBack: true), NetworkScripts.Back(network)).On(input.Spec.Members[0]);
        var onContainerd = plan.For(Input());
        IStep[] ofRuntimeChange =
        [
            new AddContainerd(),
            new CopyDockerImages(),
            new SwitchToContainerd(),
            new CheckRuntimeUpdate(),
            new UpdateRuntime(),
        ];
        Array.ForEach(ofRuntimeChange, s => onContainerd.Run(s).On(input.Spec.Members[0]));
        var odd = input.Spec with
        {
            DataDirectory = "/data",
            FloatingIp = FloatingIp,
            GatewayIp = GatewayIp,
            Images = [FakeImageStore.Image("shop:1.0")],
            WorkloadsOnMasters = true,
            Hardening = Strict,
            ImageProxy = new("http://proxy.example:3128") { NoProxy = [".example.org"] },
        };
        var optional = plan.For(new(ClusterId, odd, input.Package));
        optional.Run(new MountDataDirectory()).On(odd.Members[0]);
        optional.Run(new CheckRoomForEtcd()).On(odd.Members[0]);
        optional.Run<IReadOnlyList<string>>(new KeepPodsAdmitted(), ["storage"]).On(odd.Members[0]);
        optional.Run(new ConfigureImageProxy()).On(odd.Members[0]);
        optional.Run(new LoadImages()).On(odd.Members[0]);
        optional.Run(new HardenHost()).On(odd.Members[0]);
        optional.Run(new DisableFloatingIps()).On(odd.Members[0]);
        foreach (var ip in SharedIp.All)
        {
            IStep[] ofAddress = [new CheckFloatingIp(ip), new InstallFloatingIp(ip), new MoveFloatingIp(ip), new RemoveFloatingIp(ip)];
            Array.ForEach(ofAddress, s => optional.Run(s).On(odd.Members[0]));
        }

        var withGateway = odd with { AddOns = [new("traefik", []) { IsGateway = true }] };
        var withPool = plan.For(new(ClusterId, odd with { LoadBalancerIps = ["10.0.0.200-10.0.0.220"] }, input.Package));
        withPool.Run(new ConfigureAddressPool(), new AddressPoolOptions(Replace: true)).On(odd.Members[0]);
        withPool.Run(new RepairPart(new AddressPoolPart())).On(odd.Members[0]);
        var gateway = plan.For(new(ClusterId, withGateway, input.Package));
        foreach (var part in AllParts.InOrder.Where(p => p is GatewayPortsPart or AddOnsPart or KeepalivedPart or AddressPart))
        {
            gateway.Run(new RepairPart(part)).On(odd.Members[0]);
        }

        return plan.Stages().Concat(TestClusterPlan.Build(gateway.Input, odd.Members[0]).Stages);
    }

    public static IEnumerable<Stage> BuildStages(string version, int masters)
    {
        var spec = Spec(version, masters);
        List<ClusterMember> leaving = [spec.Members[masters - 1], spec.Members[masters]];
        return CreateClusterPlan
            .Build(Input(version, masters))
            .Stages.Concat(ResetClusterPlan.Build(Cluster(version, masters), []).Stages)
            .Concat(RepairNodesPlan.Build(new PlanInput(ClusterId, spec, null), spec.Members).Stages)
            .Concat(
                RemoveNodesPlan
                    .Build(
                        new PlanInput(ClusterId, spec with { Members = [.. spec.Members.Except(leaving)] }, null),
                        leaving,
                        new DrainOptions()
                    )
                    .Stages
            )
            .Concat(RenewCertificatesPlan.Build(new PlanInput(ClusterId, spec, null), RenewableCertificate.Names, spec.Members).Stages)
            .Concat(
                RenewCertificatesPlan
                    .BuildForNames(
                        new PlanInput(ClusterId, spec with { ExtraSans = ["k8s.example.org", "2001:db8::5"] }, null),
                        ["old.example.org"]
                    )
                    .Stages
            )
            .Concat(RemedyStages(Input(version, masters)))
            .Concat(FreeEtcdSpacePlan.Build(new PlanInput(ClusterId, spec, null), [.. spec.ControlPlane.Select(m => Etcd(m))]).Stages)
            .Concat(
                ChangeEtcdQuotaPlan
                    .Build(new PlanInput(ClusterId, spec with { EtcdQuotaGiB = 4 }, null), [.. spec.ControlPlane.Select(m => Etcd(m))])
                    .Stages
            )
            .Concat(
                RecoverEtcdPlan
                    .Build(
                        new PlanInput(
                            ClusterId,
                            spec with
                            {
                                Members = [.. spec.Members.Where(m => m.Role == NodeRole.Worker || m.HostId == HostId(1))],
                            },
                            null
                        ),
                        [.. spec.ControlPlane.Skip(1)]
                    )
                    .Stages
            )
            .Concat(
                ChangeNodeLabelsPlan
                    .Build(
                        new PlanInput(ClusterId, spec, null),
                        [spec.Workers.First()],
                        "disk=ssd old- gpu=true:NoSchedule spot:NoExecute-"
                    )
                    .Stages
            )
            .Append(
                new PlanBuilder(Input(version, masters))
                    .Run(new ApplyAddOn(), new AddOnOptions("shop", false))
                    .On(spec.Members[0])
                    .OneByOne()
                    .Build()!
            )
            .Concat(
                ExtendAuthoritiesPlan
                    .Build(new(ClusterId, spec, null), new(spec.Members[0], spec.Members, Now) { RestartsPods = true })
                    .Stages.Where(s =>
                        s.Step is "extend-cas" or "copy-cas" or "publish-ca" or "restart-network-pods" or "confirm-extension"
                    )
            )
            .Append(new PlanBuilder(Input(version, masters)).Run(new PublishGatewayIp()).On(spec.Members[0]).Build()!)
            .Append(new PlanBuilder(Input(version, masters)).Run(new ConfigureControlPlane()).On(spec.Members[0]).Build()!)
            .Append(new PlanBuilder(Input(version, masters)).Run(new ConfigureKubelet()).On(spec.Members[0]).Build()!)
            .Append(new PlanBuilder(Input(version, masters)).Run(new ConfigureKubeadmAddOn()).On(spec.Members[0]).Build()!)
            .Append(new PlanBuilder(Input(version, masters)).Run(new RemoveKubeadmAddOn()).On(spec.Members[0]).Build()!)
            .Append(new PlanBuilder(Input(version, masters)).Run(new StoreSettings()).On(spec.Members[0]).Build()!)
            .Concat(BackUpPlan.Build(ClusterId, new(default, spec), spec.Members[0]).Stages)
            .Concat(
                new IStep[]
                {
                    new ClaimFromOtherPanel(),
                    new PrepareRestoredData(),
                    new StopForRestore(),
                    new ResetNode(),
                    new HealRuntime(),
                    new KeepKubeletFlags(),
                    new FinishRejoin(),
                    new WriteFilesOfBackup(),
                    new BuildMaster(),
                    new BindKubeconfigs(),
                    new StartRestored(),
                    new RestartKubelet(),
                    new RenewPodAddresses(),
                }.Select(step => new PlanBuilder(Input(version, masters)).Run(step).On(spec.Members[0]).Build()!)
            )
            .Append(
                new PlanBuilder(Input(version, masters))
                    .Run<IReadOnlyList<ClusterMember>>(new ReconcileRestored(), [.. spec.Members.Skip(2)])
                    .On(spec.Members[0])
                    .Build()!
            )
            .Append(new PlanBuilder(Input(version, masters)).Run(new CheckEdits()).On(spec.Members[0]).Build()!)
            .Append(new PlanBuilder(Input(version, masters)).Run(new StoreEdits()).On(spec.Members[0]).Build()!)
            .Append(new PlanBuilder(Input(version, masters)).Run(new MoveStrayManifests()).On(spec.Members[0]).Build()!)
            .Append(new PlanBuilder(Input(version, masters)).Run(new WriteMasterFiles()).On(spec.Members[0]).Build()!)
            .Append(new PlanBuilder(Input(version, masters)).Run(new ConfigureRegistries()).On(spec.Members[0]).Build()!)
            .Append(new PlanBuilder(Input(version, masters)).Run(new RewriteSecrets()).On(spec.Members[0]).Build()!)
            .Concat(MaintenanceStages(new PlanInput(ClusterId, spec, null), [spec.Members[0], spec.Members[masters]]))
            .Concat(
                UpgradeClusterPlan
                    .Build(
                        ClusterId,
                        spec,
                        [Package(version)],
                        [.. spec.ControlPlane],
                        [.. spec.Workers],
                        new WorkerWave(1, 1),
                        new DrainOptions()
                    )
                    .Stages
            )
            .Append(
                new PlanBuilder(new PlanInput(ClusterId, spec, PackageWithEtcdUpdate()))
                    .Run(new UpdateEtcd())
                    .On(spec.Members[0])
                    .OneByOne()
                    .Build()!
            )
            .DistinctBy(s => s.Step);
    }

    public static HardeningProfile Strict => new(HardeningLevel.Strict) { KubernetesMinor = 25 };

    public static OfflinePackage PackageWithEtcdUpdate() =>
        OtherPackage("v1.34.3", m => m with { Images = [.. m.Images, "registry.k8s.io/etcd:3.5.32-0"] });

    // Plans have separate stages for masters and workers.
    private static IEnumerable<Stage> MaintenanceStages(PlanInput input, IReadOnlyList<ClusterMember> hosts) =>
        [
            new PlanBuilder(input).Run(new EnterMaintenance()).On(hosts).OneByOne().Build()!,
            new PlanBuilder(input).Run(new RunCommand()).On(hosts).OneByOne().Build()!,
            new PlanBuilder(input).Run(new RestartHost()).On(hosts).OneByOne().Build()!,
            new PlanBuilder(input).Run(new UncordonNode()).On(hosts).OneByOne().Build()!,
        ];

    /// <summary>The healthy etcd member of a master.</summary>
    public static EtcdMemberState Etcd(ClusterMember master, bool leader = false, params EtcdAlarm[] alarms) =>
        new(
            new EtcdMember($"{master.HostName[1..]}a", master.NodeName, $"https://{master.Address}:2380", true) { Alarms = alarms },
            leader,
            false,
            1L << 20,
            "3.5.30"
        )
        {
            InUseBytes = 1L << 19,
            QuotaBytes = 2L << 30,
        };

    /// <summary>Facts of a host that passes every check.</summary>
    public static HostFacts Facts(int number) =>
        new()
        {
            HostName = $"h{number}",
            OperatingSystem = "Debian GNU/Linux 12 (bookworm)",
            Kernel = "6.1.0-18-amd64",
            Architecture = "amd64",
            Cpus = 4,
            MemoryMiB = 8192,
            FreeMiB = new Dictionary<string, long>
            {
                ["/var/lib/clusterpanel"] = 50_000,
                ["/var/lib/containerd"] = 50_000,
                ["/usr/bin"] = 50_000,
            },
            MachineId = $"machine-{number}",
            BootId = $"boot-{number}",
            CgroupVersion = 2,
            SystemdVersion = 252,
            Addresses = [$"eth0 10.0.0.{10 + number}/24"],
            DefaultInterface = "eth0",
            Commands = [.. HostFactsScript.SearchedCommands.Except(["containerd", "docker", "dockerd", "kubeadm", "kubelet", "ipvsadm"])],
            HasNftables = true,
        };

    /// <summary>A host in the inventory: its key is approved, and its facts were read.</summary>
    public static Host Host(int number)
    {
        var key = new HostKey("ssh-ed25519", $"SHA256:key-of-h{number}");
        return new Host
        {
            Id = HostId(number),
            Name = $"h{number}",
            Address = $"10.0.0.{10 + number}",
            CredentialId = CredentialId,
            TrustedKey = key,
            SeenKey = key,
            Facts = Facts(number),
            FactsAt = Now,
        };
    }

    /// <summary>Adds a request by olga for the sample deployment.</summary>
    public static void Ask(this FakeDeploymentStore store, RequestKind kind, Guid? host = null) =>
        store.Requests.Add(
            new DeploymentRequest
            {
                DeploymentId = DeploymentId,
                Kind = kind,
                HostId = host,
                By = "olga",
            }
        );

    /// <summary>The attempt of a stage on host h1 to h5.</summary>
    public static Attempt AttemptOf(this FakeDeploymentStore store, string stage, int host, int number = 1) =>
        store.Attempts.Single(a => a.Stage == stage && a.HostId == HostId(host) && a.Number == number);
}
