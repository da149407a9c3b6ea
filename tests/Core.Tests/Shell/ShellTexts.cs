using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Etcd;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.LoadBalancing;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.Core.Packages;
using ClusterPanel.Core.Preflight;
using ClusterPanel.Core.Runtime;
using ClusterPanel.Core.Steps;
using ClusterPanel.Core.Tests.Steps;

namespace ClusterPanel.Core.Tests.Shell;

/// <summary>Every shell script of the product as hosts receive it: changes with the fence, long ones with their unit.</summary>
internal static class ShellTexts
{
    public static readonly BackgroundUnit Unit = BackgroundUnit.For(Samples.DeploymentId, "kubeadm-init", "h1.example", 1, "init");

    /// <summary>All functions of the script that undoes the panel's changes.</summary>
    public static string CleaningFunctions =>
        string.Join(
            '\n',
            HostRestore.Functions,
            ClusterNetwork.Functions(Samples.Spec(), []),
            ShellScript.Text("recorded-files-functions"),
            ShellScript.Text("settings-functions")
        );

    public static Dictionary<string, string> All { get; } = Collect();

    private static Dictionary<string, string> Collect()
    {
        var withoutCrictl = Samples.OtherPackage(Samples.OldVersion, m => m with { Binaries = ["kubeadm", "kubectl", "kubelet"] });
        var twin = Samples.Member(5, NodeRole.Worker) with { NodeName = "h4" };
        var texts = new Dictionary<string, string>
        {
            ["fence"] = Samples.Fence.Guard("echo the script"),
            ["fence-take-over"] = Samples.Fence.TakeOver("echo the script"),
            ["detached-start"] = Samples.Fence.Guard(Unit.Start(Samples.Fence.Guard("echo the script"))),
            ["detached-follow"] = Unit.Follow(120, 0),
            ["detached-ends"] = Unit.Ends(),
            ["detached-stop"] = Samples.Fence.Check(Unit.Stop()),
            ["detached-forget"] = Samples.Fence.Guard(Unit.Forget()),
            ["detached-list"] = BackgroundUnit.ListStarted(BackgroundUnit.Prefix(Samples.DeploymentId, "kubeadm-init", "h1", 1)),
            ["facts"] = HostFactsScript.Command.Script,
            ["dns-query"] = ShellScript.Text("dns-query", ("ADDRESS", "10.96.0.10")),
            ["health-etcd"] = EtcdHealthScript.Text,
            ["health-lacking-objects"] = Core.Steps.LackingObject.Script(Samples.Spec(), ["shop"]),
            ["health-rejoining-host"] = Core.Changes.RejoiningHost.Script(Samples.Spec() with { DataDirectory = "/data" }),
            ["health-freed-space"] = Core.Changes.RejoinSpace.FreedScript("/var/lib/etcd", Samples.Package()),
            ["health-encryption"] = Core.Kubeadm.EncryptionManifest.Script,
            ["health-node-since"] = Core.Changes.NodeSince.Script(Samples.Spec()),
            ["health-returned-host"] = ReturnedHost.Script(Samples.Spec()),
            ["health-lost-masters"] = EtcdText.Responding(["10.0.0.12", "10.0.0.13"]),
            ["health-master"] = HostsHealthScript.Node(
                Samples.Spec() with
                {
                    FloatingIp = Samples.FloatingIp,
                },
                Samples.Member(1, NodeRole.ControlPlane),
                ClusterView.Nothing
            ),
            ["probe-master"] = ProbeScript.Own(
                Samples.Spec() with
                {
                    FloatingIp = Samples.FloatingIp,
                },
                Samples.Member(1, NodeRole.ControlPlane)
            ),
            ["health-worker"] = HostsHealthScript.Node(Samples.Spec() with { DataDirectory = "/data" }, Samples.Member(4, NodeRole.Worker)),
            ["found-node"] = Core.Changes.FoundNode.Script,
            ["found-parts"] = Core.Changes.RunningParts.NodeScript(Samples.Spec()),
            ["found-part-images"] = Core.Changes.RunningParts.ImagesScript(Samples.Spec() with { AddOns = [new("shop", ["shop:1.0"])] }),
            ["found-network-objects"] = Core.Changes.UpdatePodNetworkPlanner.ReadScript(Upgrades.NetworkSamples.Update().Added),
            ["found-panel-files"] = Core.Changes.NewerFlags.Script,
            ["found-image-users"] = Core.Changes.ImageUsers.Script,
            ["found-load-balancers"] = Core.Changes.LoadBalancerUse.Script,
            ["diagnosis-volumes"] = VolumeUsage.Script([new("pvc-1", "shop/data", "h4", "/opt/a"), new("pvc-2", null, "h4", null)]),
            ["found-plain-ingresses"] = Core.Changes.PlainIngresses.Script,
            ["found-kubelet-copy"] = ShellScript.Text("copy-kubelet-configuration", ("COPY", ConfigureKubelet.Copy)),
            ["found-registries"] = ShellScript.Text("registries-as-left", ("RUNTIME", "containerd")),
            ["found-proxy"] = ShellScript.Text("proxy-as-left", ("RUNTIME", "containerd")),
            ["found-cpu-flags"] = Core.Changes.CalicoUpdateCheck.CpuScript,
            ["found-admin-policies"] = Core.Changes.CalicoUpdateCheck.PoliciesScript,
            ["found-baseline-violations"] = PodSecurity.RefusedScript,
            ["found-privileged-namespaces"] = PodSecurity.PrivilegedScript,
            ["node-hardened-kubelet"] = Planned(new ConfigureKubelet(), "configure", Samples.Spec() with { Hardening = Samples.Strict }),
            ["found-docker"] = Core.Changes.DockerNode.Script(Samples.Spec()),
            ["adopted-joined-at"] = ShellScript.Text("ca-written-at"),
            ["etcd-disk"] = EtcdDiskScript.For(null).Script,
            ["evidence"] = EvidenceScript.Text(TimeSpan.FromMinutes(5)),
            ["diagnosis-conditions"] = DiagnosisScripts.Conditions(Samples.Member(4, NodeRole.Worker)),
            ["diagnosis-journal"] = DiagnosisScripts.NodeLog(Samples.Member(1, NodeRole.ControlPlane), "kubelet"),
            ["diagnosis-pod-log"] = DiagnosisScripts.PodLog("kube-system", "coredns-1", new("coredns", true, 1, "Error")),
            ["diagnosis-pods"] = DiagnosisScripts.SystemPods,
            ["diagnosis-static-pod"] = DiagnosisScripts.NodeLog(Samples.Member(1, NodeRole.ControlPlane), "etcd"),
            ["diagnosis-usage"] = DiagnosisScripts.Usage(Samples.Spec(), Samples.Member(4, NodeRole.Worker)),
            ["diagnosis-warnings"] = DiagnosisScripts.Warnings,
            ["fix-host"] = HostFixService.FixCommand(new FilesCheck(), new("chattr -i /etc/hosts", "chattr +i /etc/hosts")).Script,
            ["fix-host-undo"] = HostFixService.UndoCommand(new FilesCheck()).Script,
            ["leftovers-interfaces"] = Final(new InterfacesCheck(), Samples.Facts(1) with { Addresses = ["cni0 10.244.0.1/24"] }),
            ["leftovers-kubernetes"] = Final(new LeftoversCheck(), Samples.Facts(1) with { Leftovers = ["/var/lib/etcd/member"] }),
            ["leftovers-of-a-panel"] = Final(new LeftoversCheck(), Samples.Facts(1) with { Owner = "panel cluster" }),
            ["leftovers-unsafe"] = Core.Compatibility.GuardedCleanHost.Check.Script,
            ["leftovers-purge"] = ShellScript.Text("purge-kept"),
            ["node-kubelet-flags"] = ShellScript.Text("merge-kubelet-flags"),
            ["hosts-keeper"] = HostsFile.Keeper,
            ["load-balancer"] = ApiLoadBalancer.Script,
            ["load-balancer-rules"] = ShellScript.Text("apilb-rules"),
            ["node-network"] = InstallKubernetes.Network(Samples.Spec(), Samples.Member(1, NodeRole.ControlPlane)),
            ["preflight-network"] = NetworkScript
                .For(new ClusterRequest(), Samples.Host(4), Samples.Host(4).Address, [Samples.Host(1)])
                .Script,
            ["preflight-listeners"] = PortListener.Command([6443, 10250]).Script,
            ["mounted-paths"] = MountedPathsScript.For(["/etc/kubernetes/audit.yaml", "/srv/a b"]).Script,
            ["install-conntrack"] = Samples.Fence.Guard(
                Planned(new InstallKubernetes(), "install-binaries", Samples.Spec(), Samples.Package(Samples.OldVersion, "conntrack"))
            ),
            ["install-public-key"] = PublicKeyService.InstallScript,
            ["install-public-key-manually"] = new SshPublicKey("ssh-ed25519 AAAA panel", "").InstallCommand,
            ["install-crictl"] = Samples.Fence.Guard(Planned(new InstallKubernetes(), "install-binaries", Samples.Spec(), withoutCrictl)),
            ["install-pod-network"] = Samples.Fence.Guard(Planned(new InstallPodNetwork(), "apply", Samples.Spec(Samples.NewVersion))),
            ["node-own-network"] = Planned(new VerifyNode(), "own-network", Samples.Spec() with { CniManifest = ClusterSpec.OwnNetwork }),
            ["node-earlier-plan"] = ShellScript.Text("refuse-command", ("REASON", "the reason")),
            ["node-twin"] = Planned(new DeleteNode(), "whose", Samples.Spec() with { Members = [twin] }),
            ["evidence-full-disks"] = FullDisk.Script,
        };
        var (containerd, docker) = (ContainerRuntimes.Of(RuntimeKind.Containerd), ContainerRuntimes.Of(RuntimeKind.Docker));
        foreach (
            var (name, fix) in new[]
            {
                ("reconfigure-containerd", containerd.Adapt(new("containerd", "1.7.24", "without CRI"), CgroupDriver.Systemd)!),
                ("set-containerd-aside", containerd.SetAside!),
                ("install-debs", DistributionPackages.Install(Samples.Facts(1) with { Commands = ["apt-get", "dpkg"] }, "conntrack")[0]),
                ("install-rpms", DistributionPackages.Install(Samples.Facts(1) with { Commands = ["dnf"] }, "conntrack")[0]),
                ("start-docker", docker.Adapt(new("dockerd", "", "stopped"), CgroupDriver.Systemd)!),
                ("fix-hostname", new HostNameCheck().Fixes(Samples.Host(1), Samples.Facts(1) with { HostName = "localhost" }).Single()),
                ("fix-nameserver", new DnsCheck().Fixes(Samples.Host(1), Samples.Facts(1)).Single()),
                ("fix-source-filter", new PodTrafficCheck().Fixes(Samples.Host(1), Samples.Facts(1)).First()),
            }
        )
        {
            texts[name] = fix.Script;
            texts[name + "-undo"] = fix.Undo;
        }

        foreach (var (name, _, host) in PlannedTexts.Files())
        {
            foreach (var command in host.Commands.Where(c => c.Kind != CommandKind.Upload))
            {
                texts[$"{name}/{command.Key}"] = command.Kind == CommandKind.Read ? command.Script : Samples.Fence.Guard(command.Script);
                if (command.Kind == CommandKind.Background)
                {
                    texts[$"{name}/{command.Key} (start)"] = Samples.Fence.Guard(Unit.Start(Samples.Fence.Guard(command.Script)));
                }
            }
        }

        return texts;
    }

    private static string Final(PreflightCheck check, HostFacts facts) =>
        HostFixService.FinalCommand(check, check.Fixes(Samples.Host(1), facts).Single(), facts.Owner ?? "").Script;

    // A command that the sample plan lacks, for the worker h4.
    private static string Planned(IStep step, string key, ClusterSpec spec, OfflinePackage? package = null)
    {
        var input = new PlanInput(Samples.ClusterId, spec, package ?? Samples.Package());
        return step.Commands(input, Samples.Member(4, NodeRole.Worker, LoadBalancerKind.Nftables)).Single(c => c.Key == key).Script;
    }
}
