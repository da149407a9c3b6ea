using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.LoadBalancing;
using ClusterPanel.Core.Steps;
using ClusterPanel.Core.Tests.Shell;

namespace ClusterPanel.Core.Tests.Steps;

/// <summary>Runs the scripts of the steps that prepare a host, in a folder of the test.</summary>
public sealed class HostStepShellTests : IDisposable
{
    private readonly Sandbox _box = new();

    public void Dispose() => _box.Dispose();

    [Fact]
    public async Task NodeServices_HostThatNeverJoined_IsNotChanged()
    {
        // A new master gets it before it joins.
        _box.Folder.Write("etc/kubernetes/kubelet.conf", "");
        _box.Folder.Program("systemctl", $"echo \"$*\" >> {_box.Folder.Path}/calls\n");

        var look = await _box.RunPlannedAsync("node-services", "h4", "services");
        var change = await _box.RunPlannedAsync("node-services", "h4", "start-services");

        Assert.Equal("it has not joined\n", look.Output);
        Assert.Equal((1, "It has not joined the cluster or was reset. Remove it and add it again.\n"), (change.ExitCode, change.Error));
        Assert.False(File.Exists(_box.Folder["calls"]));
    }

    [Fact]
    public async Task KernelSettings_ChangeAndCheck_IsUpToDate()
    {
        _box.Folder.Program("modprobe", $"echo \"modprobe $*\" >> {_box.Folder.Path}/calls\n[ \"$1\" != overlay ]\n");
        // sysctl -q -p FILE
        _box.Folder.Program(
            "sysctl",
            "sed 's/ = /=/' \"$3\" | while IFS='=' read -r k v; do "
                + $"p={_box.Folder.Path}/proc/sys/$(echo \"$k\" | tr . /); mkdir -p \"${{p%/*}}\"; echo \"$v\" > \"$p\"; done\n"
        );
        Directory.CreateDirectory(_box.Folder["etc/modules-load.d"]);
        Directory.CreateDirectory(_box.Folder["etc/sysctl.d"]);
        Assert.Equal("net.ipv4.ip_forward is not 1\n", (await _box.RunPlannedAsync("kernel-settings", "h5", "settings")).Output);

        var result = await _box.RunPlannedAsync("kernel-settings", "h5", "apply-settings");

        Assert.Equal((0, "module overlay cannot be loaded; it may be built in\n"), (result.ExitCode, result.Error));
        Assert.Equal("right\n", (await _box.RunPlannedAsync("kernel-settings", "h5", "settings")).Output);
        Assert.Equal("overlay\nbr_netfilter\nnf_conntrack\nip_vs\nip_vs_rr\n", _box.Folder.Read("etc/modules-load.d/clusterpanel.conf"));
    }

    [Fact]
    public async Task KernelSettings_FileOfAnEarlierVersion_IsReplacedByOneThatSortsAfterTheOwners()
    {
        _box.Folder.Program("modprobe", "exit 0\n");
        _box.Folder.Program("sysctl", "exit 0\n");
        Directory.CreateDirectory(_box.Folder["etc/modules-load.d"]);
        _box.Folder.Write("etc/sysctl.d/99-clusterpanel.conf", "net.ipv4.conf.all.rp_filter = 0\n");
        _box.Folder.Write("etc/sysctl.d/99-sysctl.conf", "net.ipv4.conf.all.rp_filter = 1\n");

        var result = await _box.RunPlannedAsync("kernel-settings", "h1", "apply-settings");

        Assert.Equal((0, ""), (result.ExitCode, result.Error));
        Assert.Equal(
            ["99-sysctl.conf", "zz-clusterpanel.conf"],
            Directory.GetFiles(_box.Folder["etc/sysctl.d"]).Select(Path.GetFileName).Order(StringComparer.Ordinal)
        );
    }

    [Fact]
    public void KernelSettings_KubeProxyUsesIpvs_LoadItsModulesOnMastersToo()
    {
        var spec = Samples.Spec() with { KubeProxyMode = KubeProxyMode.Ipvs };

        var commands = new ConfigureKernel().Commands(new PlanInput(Samples.ClusterId, spec, Samples.Package()), spec.Members[0]);

        Assert.Contains(
            "overlay br_netfilter nf_conntrack ip_vs ip_vs_rr ip_vs_wrr ip_vs_sh >",
            commands.Single(c => c.Key == "apply-settings").Script,
            StringComparison.Ordinal
        );
    }

    [Theory]
    [InlineData("kubelet.config.k8s.io/v1beta1\nkind: KubeletConfiguration\nprotectKernelDefaults: true", true, true)]
    [InlineData("kubelet.config.k8s.io/v1beta1\nkind: KubeletConfiguration\nprotectKernelDefaults: false", false, false)]
    [InlineData(
        "kubeadm.k8s.io/v1beta4\nkind: JoinConfiguration\n"
            + "nodeRegistration: {kubeletExtraArgs: [{name: protect-kernel-defaults, value: \"true\"}]}",
        false,
        true
    )]
    public void KernelSettings_KubeletProtectsTheDefaults_AreThoseThatItNeeds(string configuration, bool onMaster, bool onWorker)
    {
        var spec = Samples.Spec() with { KubeadmConfiguration = "apiVersion: " + configuration };
        var input = new PlanInput(Samples.ClusterId, spec, Samples.Package());

        foreach (var (member, expected) in new[] { (spec.Members[0], onMaster), (spec.Workers.First(), onWorker) })
        {
            var commands = new ConfigureKernel().Commands(input, member);

            Assert.Equal(
                expected,
                commands
                    .Single(c => c.Key == "apply-settings")
                    .Script.Contains(
                        "\nvm.overcommit_memory = 1\nvm.panic_on_oom = 0\nkernel.panic = 10\nkernel.panic_on_oops = 1\n"
                            + "kernel.keys.root_maxkeys = 1000000\nkernel.keys.root_maxbytes = 25000000\nSYSCTL\n",
                        StringComparison.Ordinal
                    )
            );
            Assert.Equal(
                expected,
                commands.Single(c => c.Key == "settings").Script.Contains("/proc/sys/kernel/keys/root_maxbytes", StringComparison.Ordinal)
            );
        }
    }

    [Fact]
    public async Task SendPackage_Unpack_IsUnpackedAndDeletesTheArchive()
    {
        await MakePackageAsync("bin/kubeadm", "bin/kubelet", "bin/kubectl", "images/images.tar");
        Assert.Equal("missing\n", (await RunForWholePackageAsync("unpacked")).Output);

        var result = await RunForWholePackageAsync("unpack");

        Assert.Equal((0, ""), (result.ExitCode, result.Error));
        Assert.Equal("unpacked\n", (await RunForWholePackageAsync("unpacked")).Output);
        Assert.Equal(
            ["0123456789abcdef"],
            Directory.GetFileSystemEntries(_box.Folder["var/lib/clusterpanel/package"]).Select(Path.GetFileName)
        );
    }

    [Fact]
    public async Task SendPackage_ProgramsAreNotExecutable_MakesThemExecutable()
    {
        await MakePackageAsync("bin/kubeadm", "bin/kubelet", "bin/kubectl", "images/images.tar");

        await RunForWholePackageAsync("unpack");

        var kubeadm = _box.Folder["var/lib/clusterpanel/package/0123456789abcdef/kube/bin/kubeadm"];
        Assert.Equal(0, (await Tool.RunAsync("test", "-x", kubeadm)).ExitCode);
    }

    [Fact]
    public async Task SendPackage_FileIsMissing_FailsAndNamesIt()
    {
        await MakePackageAsync("bin/kubeadm", "bin/kubectl", "images/images.tar");

        var result = await RunForWholePackageAsync("unpack");

        Assert.Equal((1, "the package lacks kube/bin/kubelet\n"), (result.ExitCode, result.Error));
        Assert.Equal("missing\n", (await RunForWholePackageAsync("unpacked")).Output);
    }

    [Theory]
    [InlineData(0, "")]
    [InlineData(2, "route replace 10.96.0.0/16 dev eth1 src 10.0.0.11\n")]
    public async Task NodeNetwork_NoRouteToServices_AddsOneOnTheInterfaceOfTheNode(int exitCode, string added)
    {
        _box.Folder.Program(
            "ip",
            $"""
            case "$*" in
              'route get 10.96.0.1') exit {exitCode} ;;
              'route get '*) ;;
              *addr*) printf '%s\n' '2: eth0 inet 10.0.2.15/24 scope global' '3: eth1 inet 10.0.0.11/24 scope global' ;;
              *) echo "$*" >> {_box.Folder.Path}/calls ;;
            esac

            """
        );
        _box.Folder.Write("calls", "");

        var result = await _box.RunAsync(InstallKubernetes.Network(Samples.Spec(), Samples.Member(1, NodeRole.ControlPlane)));

        Assert.Equal((0, "", ""), (result.ExitCode, result.Output, result.Error));
        Assert.Equal(added, _box.Folder.Read("calls"));
    }

    // The first master has systemd-resolved. On a node that has it too, the file can be missing for a moment at boot.
    [Theory]
    [InlineData(false, false, "/etc/resolv.conf")]
    [InlineData(false, true, "/run/systemd/resolve/resolv.conf")]
    [InlineData(true, false, "/run/systemd/resolve/resolv.conf")]
    public async Task NodeNetwork_NameserversOfTheFirstMaster_AreReplacedIfTheHostHasNoSuchFile(bool exists, bool enabled, string expected)
    {
        const string Own = "run/systemd/resolve/resolv.conf";
        _box.Folder.Program("ip", "exit 0\n");
        _box.Folder.Program("iptables-save", "exit 0\n");
        _box.Folder.Program("systemctl", $"exit {(enabled ? 0 : 1)}\n");
        var settings = _box.Folder.Write("var/lib/kubelet/config.yaml", $"kind: K\nresolvConf: \"{_box.Folder[Own]}\"\nrotate: true\n");
        if (exists)
        {
            _box.Folder.Write(Own, "nameserver 10.0.0.1\n");
        }

        var result = await _box.RunAsync(InstallKubernetes.Network(Samples.Spec(), Samples.Member(1, NodeRole.ControlPlane)));

        Assert.Equal((0, "", ""), (result.ExitCode, result.Output, result.Error));
        Assert.Equal(
            $"kind: K\nresolvConf: {expected}\nrotate: true\n",
            _box.Globalize(await File.ReadAllTextAsync(settings, TestContext.Current.CancellationToken))
                .Replace("\"", "", StringComparison.Ordinal)
        );
    }

    // As with Docker on the host.
    [Fact]
    public async Task NodeNetwork_ForwardedPacketsAreDropped_AcceptsThoseOfPodsOnce()
    {
        _box.Folder.Program("ip", "exit 0\n");
        _box.Folder.Program("iptables-save", "printf '*filter\\n:FORWARD DROP [0:0]\\nCOMMIT\\n'\n");
        _box.Folder.Program(
            "iptables",
            $"""
            case "$*" in
              '-w -C '*) grep -qxF -e "$(echo "$*" | sed 's/-C/-A/')" {_box.Folder.Path}/calls ;;
              *) echo "$*" >> {_box.Folder.Path}/calls ;;
            esac

            """
        );
        _box.Folder.Write("calls", "");
        var script = InstallKubernetes.Network(Samples.Spec(), Samples.Member(1, NodeRole.ControlPlane));

        Assert.Equal(0, (await _box.RunAsync(script)).ExitCode);
        Assert.Equal(0, (await _box.RunAsync(script)).ExitCode);

        Assert.Equal(
            "-w -A FORWARD -s 100.64.0.0/10 -m comment --comment clusterpanel -j ACCEPT\n"
                + "-w -A FORWARD -d 100.64.0.0/10 -m comment --comment clusterpanel -j ACCEPT\n",
            _box.Folder.Read("calls")
        );
    }

    // A removal that failed elsewhere leaves it a member.
    [Fact]
    public async Task LoadBalancer_CleanedHost_GetsNone()
    {
        var result = await _box.RunPlannedAsync(
            "load-balancer",
            "h4",
            "install",
            "-----BEGIN CERTIFICATE-----\nnew\n-----END CERTIFICATE-----\n"
        );

        Assert.Equal((1, "It has not joined the cluster or was reset. Remove it and add it again.\n"), (result.ExitCode, result.Error));
        Assert.False(File.Exists(_box.Folder["etc/systemd/system/clusterpanel-apilb.service"]));
    }

    [Fact]
    public async Task LoadBalancer_ListChanges_UnitNeverReadsAnIncompleteFile()
    {
        const string Old = "-----BEGIN CERTIFICATE-----\nold\n-----END CERTIFICATE-----\n";
        const string New = "-----BEGIN CERTIFICATE-----\nnew\n-----END CERTIFICATE-----\n";
        _box.Folder.Program("systemctl", "exit 0\n");
        Directory.CreateDirectory(_box.Folder["etc/systemd/system"]);
        _box.Folder.Write("var/lib/clusterpanel/before/done", "");
        string[] files = ["etc/clusterpanel/ca.crt", "etc/clusterpanel/apilb.conf", "usr/local/lib/clusterpanel/apilb"];
        foreach (var file in files)
        {
            // A process that has the file open still reads the old content.
            _box.Folder.Write(file, Old);
            Assert.Equal(0, (await Tool.RunAsync("ln", _box.Folder[file], _box.Folder[file] + ".open")).ExitCode);
        }

        var cut = await _box.RunPlannedAsync("load-balancer", "h4", "install", New[..^8]);
        var afterCut = _box.Folder.Read(files[0]);
        var whole = await _box.RunPlannedAsync("load-balancer", "h4", "install", New);

        Assert.Equal((1, "the CA certificate is incomplete\n"), (cut.ExitCode, cut.Error));
        Assert.Equal(Old, afterCut);
        Assert.Equal((0, ""), (whole.ExitCode, whole.Error));
        Assert.Equal(New, _box.Folder.Read(files[0]));
        Assert.All(files, f => Assert.Equal(Old, _box.Folder.Read(f + ".open")));
        Assert.DoesNotContain(Old, files.Select(_box.Folder.Read));
    }

    [Theory]
    [InlineData($"echo {ApiLoadBalancer.ProgramVersion}", true)]
    [InlineData("echo 'cannot execute binary file' >&2; exit 126", false)]
    public async Task LoadBalancerProgram_OnEachHost_IsStartedOnlyWhereItRuns(string program, bool runs)
    {
        const string Program = "usr/local/lib/clusterpanel/apilb-program";
        _box.Folder.Program("systemctl", $"echo \"$*\" >> {_box.Folder.Path}/systemctl\n");
        _box.Folder.Program("gzip", "cat\n");
        _box.Folder.Program("uname", "echo x86_64\n");
        Directory.CreateDirectory(_box.Folder["usr/local/lib/clusterpanel"]);
        Assert.Equal("x86_64\n", (await _box.RunPlannedAsync("load-balancer", "h4", "program")).Output);

        // The first version.
        _box.Folder.Write(Program, "#!/bin/sh\necho 1\n");
        File.SetUnixFileMode(_box.Folder[Program], UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute);
        Assert.Equal("x86_64\n", (await _box.RunPlannedAsync("load-balancer", "h4", "program")).Output);

        var result = await _box.RunPlannedAsync("load-balancer", "h4", "start-program", $"#!/bin/sh\n{program}\n");

        Assert.Equal((0, ""), (result.ExitCode, result.Error));
        Assert.Equal(runs ? "" : "The program does not run on this host, so the script continues.\n", result.Output);
        Assert.Equal(runs, File.GetUnixFileMode(_box.Folder[Program]).HasFlag(UnixFileMode.UserExecute));
        Assert.Equal("restart clusterpanel-apilb.service\n", _box.Folder.Read("systemctl"));
        Assert.Equal("right\n", (await _box.RunPlannedAsync("load-balancer", "h4", "program")).Output);
    }

    [Fact]
    public async Task Kubectl_ChangeAndCheck_KeepsAnExistingConfiguration()
    {
        _box.Folder.Program("kubectl", "echo \"# completion of $1 $2\"\n");
        _box.Folder.Write("etc/kubernetes/admin.conf", "admin\n");
        _box.Folder.Write("root/.kube/config", "mine\n");
        Assert.Equal("root's kubeconfig is not the admin kubeconfig\n", (await _box.RunPlannedAsync("kubectl", "h1", "configured")).Output);

        Assert.Equal(0, (await _box.RunPlannedAsync("kubectl", "h1", "configure")).ExitCode);
        Assert.Equal(0, (await _box.RunPlannedAsync("kubectl", "h1", "configure")).ExitCode);

        Assert.Equal("right\n", (await _box.RunPlannedAsync("kubectl", "h1", "configured")).Output);
        Assert.Equal("mine\n", _box.Folder.Read($"var/lib/clusterpanel/before/files{_box.Folder.Path}/root/.kube/config"));
        Assert.Equal(UnixFileMode.UserRead | UnixFileMode.UserWrite, File.GetUnixFileMode(_box.Folder["root/.kube/config"]));
        Assert.Equal("# completion of completion bash\n", _box.Folder.Read("etc/bash_completion.d/kubectl"));
    }

    private Task<ToolResult> RunForWholePackageAsync(string key)
    {
        var commands = WholePackage.Commands(Samples.Input(), Samples.Spec().Members[0], "https://files.example", withPrograms: true);
        return _box.RunAsync(Samples.Fence.Guard(commands.Single(c => c.Key == key).Script));
    }

    private async Task MakePackageAsync(params string[] files)
    {
        foreach (var file in files)
        {
            _box.Folder.Write("package/kube/" + file, file);
        }

        Directory.CreateDirectory(_box.Folder["var/lib/clusterpanel/package"]);
        var made = await Tool.RunAsync(
            "tar",
            "-czf",
            _box.Folder["var/lib/clusterpanel/package/0123456789abcdef.tar.gz"],
            "-C",
            _box.Folder["package"],
            "kube"
        );
        Assert.Equal(0, made.ExitCode);
    }
}
