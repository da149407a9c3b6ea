using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Steps;
using ClusterPanel.Core.Tests.Shell;

namespace ClusterPanel.Core.Tests.Steps;

/// <summary>Runs the script that installs the programs of Kubernetes, in a folder of the test.</summary>
public sealed class KubernetesBinariesShellTests : IDisposable
{
    private const string Kube = "var/lib/clusterpanel/package/0123456789abcdef/kube/";

    private readonly Sandbox _box = new();

    public void Dispose() => _box.Dispose();

    [Theory]
    [InlineData("After=containerd.service", "etc/hostname")]
    [InlineData("Environment=--container-runtime=remote", "etc/kubernetes/kubelet.conf")]
    public async Task KubernetesBinaries_OwnersDropInHasTheNameOfSealos_Stays(string content, string otherFile)
    {
        _box.Folder.Program("systemctl", "exit 0\n");
        _box.Folder.Write(Kube + "bin/kubelet", "new kubelet");
        _box.Folder.Write("usr/bin/kubelet", "old kubelet");
        _box.Folder.Write(otherFile, "");
        var dropIn = _box.Folder.Write("etc/systemd/system/kubelet.service.d/containerd.conf", content);

        var result = await _box.RunPlannedAsync("kubernetes-binaries", "h1", "install-binaries");

        Assert.Equal((0, true), (result.ExitCode, File.Exists(dropIn)));
    }

    [Fact]
    public async Task KubernetesBinaries_ChangeAndCheck_IsUpToDate()
    {
        Directory.CreateDirectory(_box.Folder["usr/bin"]);
        _box.Folder.Program("systemctl", "exit 0\n");
        _box.Folder.Write(Kube + "bin/kubeadm", "new kubeadm");
        _box.Folder.Write(Kube + "bin/kubelet", "new kubelet");
        _box.Folder.Write(Kube + "bin/sealos", "an installer");
        _box.Folder.Write(Kube + "bin/kubelet-pre-start.sh", "sysctl …");
        _box.Folder.Write("etc/systemd/system/kubelet.service.d/containerd.conf", "[Service]\nEnvironment=--container-runtime=remote\n");
        _box.Folder.Write("usr/bin/kubelet", "old kubelet");
        Assert.Equal(
            "/usr/bin/kubeadm differs from the package's\n",
            _box.Globalize((await _box.RunPlannedAsync("kubernetes-binaries", "h1", "binaries")).Output)
        );

        var result = await _box.RunPlannedAsync("kubernetes-binaries", "h1", "install-binaries");

        Assert.Equal((0, ""), (result.ExitCode, result.Error));
        Assert.Equal("right\n", (await _box.RunPlannedAsync("kubernetes-binaries", "h1", "binaries")).Output);
        Assert.Equal("new kubelet", _box.Folder.Read("usr/bin/kubelet"));
        Assert.Equal(["10-kubeadm.conf"], Directory.GetFiles(_box.Folder["etc/systemd/system/kubelet.service.d"]).Select(Path.GetFileName));
        Assert.DoesNotContain("ExecStartPre", _box.Folder.Read("etc/systemd/system/kubelet.service"), StringComparison.Ordinal);
        Assert.True(File.GetUnixFileMode(_box.Folder["usr/local/lib/clusterpanel/node-network"]).HasFlag(UnixFileMode.UserExecute));
        Assert.Equal(["kubeadm", "kubelet"], Directory.GetFiles(_box.Folder["usr/bin"]).Select(Path.GetFileName).Order());
        Assert.True(File.GetUnixFileMode(_box.Folder["usr/bin/kubelet"]).HasFlag(UnixFileMode.OtherExecute));
    }

    [Fact]
    public async Task KubernetesBinaries_CniConfigurationsOfOthers_AreSetAsideAndThatOfTheClusterStays()
    {
        string[] others = ["etc/cni/net.d/10-calico.conflist", "etc/cni/net.d/87-podman-bridge.conflist"];
        _box.Folder.Program("systemctl", "exit 0\n");
        _box.Folder.Write(Kube + "bin/kubelet", "kubelet");
        Directory.CreateDirectory(_box.Folder["etc/systemd/system"]);
        Array.ForEach(others, o => _box.Folder.Write(o, "own"));
        Assert.Equal(0, (await _box.RunPlannedAsync("claim-host", "h1", "claim")).ExitCode);

        Assert.Equal(0, (await _box.RunPlannedAsync("kubernetes-binaries", "h1", "install-binaries")).ExitCode);
        Assert.All(others, o => Assert.False(File.Exists(_box.Folder[o])));
        _box.Folder.Write(others[0], "the cluster's");
        Assert.Equal("right\n", (await _box.RunPlannedAsync("kubernetes-binaries", "h1", "binaries")).Output);
        var restored = await _box.RunAsync($"{ShellTexts.CleaningFunctions}\n{ShellScript.Text("restore-files")}");

        Assert.Equal(0, restored.ExitCode);
        Assert.All(others, o => Assert.Equal("own", _box.Folder.Read(o)));
    }

    [Fact]
    public async Task KubernetesBinaries_UnitIsMasked_IsReplacedAndItsLinkIsRecorded()
    {
        const string Unit = "etc/systemd/system/kubelet.service";
        _box.Folder.Program("systemctl", "exit 0\n");
        _box.Folder.Write(Kube + "bin/kubelet", "kubelet");
        Directory.CreateDirectory(_box.Folder["etc/systemd/system"]);
        File.CreateSymbolicLink(_box.Folder[Unit], "/dev/null");

        var result = await _box.RunPlannedAsync("kubernetes-binaries", "h1", "install-binaries");

        Assert.Equal((0, ""), (result.ExitCode, result.Error));
        Assert.Equal("right\n", (await _box.RunPlannedAsync("kubernetes-binaries", "h1", "binaries")).Output);
        Assert.Equal("/dev/null", new FileInfo(_box.Folder[$"var/lib/clusterpanel/before/files{_box.Folder[Unit]}"]).LinkTarget);
    }

    [Theory]
    [InlineData("Dell Inc.", true)]
    [InlineData("Amazon EC2", false)]
    public async Task KubernetesBinaries_EachVendor_KubeletAsksForCredentialsOnlyInEc2(string vendor, bool isDisabled)
    {
        _box.Folder.Program("systemctl", "exit 0\n");
        _box.Folder.Write(Kube + "bin/kubelet", "kubelet");
        _box.Folder.Write("sys/class/dmi/id/sys_vendor", vendor + "\n");
        Directory.CreateDirectory(_box.Folder["etc/systemd/system"]);

        var result = await _box.RunPlannedAsync("kubernetes-binaries", "h1", "install-binaries");

        Assert.Equal((0, ""), (result.ExitCode, result.Error));
        var dropIn = _box.Folder.Read("etc/systemd/system/kubelet.service.d/10-kubeadm.conf");
        Assert.Equal(isDisabled, dropIn.Contains("Environment=\"AWS_EC2_METADATA_DISABLED=true\"\n", StringComparison.Ordinal));
    }

    // As in the first packages with containerd, on a host with its own containerd.
    [Fact]
    public async Task KubernetesBinaries_CrictlIsOnlyInContainerdsArchive_IsInstalledFromIt()
    {
        var package = Samples.OtherPackage(Samples.OldVersion, m => m with { Binaries = ["kubeadm", "kubectl", "kubelet"] });
        var install = new InstallKubernetes()
            .Commands(new PlanInput(Samples.ClusterId, Samples.Spec(), package), Samples.Member(1, NodeRole.ControlPlane))
            .Single(c => c.Key == "install-binaries");
        Directory.CreateDirectory(_box.Folder["usr/bin"]);
        Directory.CreateDirectory(_box.Folder[Kube + "containerd"]);
        _box.Folder.Program("systemctl", "exit 0\n");
        _box.Folder.Write(Kube + "bin/kubelet", "kubelet");
        _box.Folder.Write("bundle/usr/local/bin/crictl", "crictl");
        var archive = _box.Folder[Kube + "containerd/cri-containerd-cni-linux.tar.gz"];
        Assert.Equal(0, (await Tool.RunAsync("tar", "-czf", archive, "-C", _box.Folder["bundle"], "usr")).ExitCode);

        var result = await _box.RunAsync(Samples.Fence.Guard(install.Script));

        Assert.Equal((0, ""), (result.ExitCode, result.Error));
        Assert.Equal("crictl", _box.Folder.Read("usr/bin/crictl"));
    }

    [Theory]
    [InlineData("conntrack", LoadBalancerKind.Nftables, 1)]
    [InlineData("conntrack", LoadBalancerKind.Ipvs, 0)]
    [InlineData("ipvsadm", LoadBalancerKind.Ipvs, 1)]
    public async Task KubernetesBinaries_ToolLacksALibrary_FailsOnlyWhereTheLoadBalancerNeedsIt(
        string tool,
        LoadBalancerKind kind,
        int exitCode
    )
    {
        const string Why = "error while loading shared libraries: libnetfilter_conntrack.so.3";
        var input = new PlanInput(Samples.ClusterId, Samples.Spec(), Samples.Package(Samples.OldVersion, tool));
        var install = new InstallKubernetes()
            .Commands(input, Samples.Member(4, NodeRole.Worker, kind))
            .Single(c => c.Key == "install-binaries");
        Directory.CreateDirectory(_box.Folder["usr/bin"]);
        _box.Folder.Program("systemctl", "exit 0\n");
        _box.Folder.Program(tool, "exit 127\n");
        _box.Folder.Write($"{Kube}bin/{tool}", $"#!/bin/sh\necho '{Why}' >&2\nexit 127\n");

        var result = await _box.RunAsync(Samples.Fence.Guard(install.Script));

        Assert.Equal(exitCode, result.ExitCode);
        Assert.Equal(
            exitCode == 1,
            result.Error.StartsWith($"the package's {tool} does not run on this host ({Why}): ", StringComparison.Ordinal)
        );
        Assert.Equal(exitCode == 0, File.Exists(_box.Folder[$"usr/bin/{tool}"]));
    }

    // As after "sealos clean", or with a distribution's containerd.
    [Fact]
    public async Task KubernetesBinaries_HostLacksCniPlugins_GetsThoseOfThePackageAndKeepsItsOwn()
    {
        _box.Folder.Write("bundle/opt/cni/bin/portmap", "plugin");
        _box.Folder.Write("bundle/opt/cni/bin/bridge", "plugin");
        _box.Folder.Program("systemctl", "exit 0\n");
        var archive = _box.Folder.Write(Kube + "containerd/cri-containerd-cni-linux.tar.gz", "");
        Assert.Equal(0, (await Tool.RunAsync("tar", "-czf", archive, "-C", _box.Folder["bundle"], "opt")).ExitCode);
        _box.Folder.Write(Kube + "bin/kubelet", "kubelet");
        _box.Folder.Write("opt/cni/bin/portmap", "own");

        var result = await _box.RunPlannedAsync("kubernetes-binaries", "h1", "install-binaries");

        Assert.Equal((0, ""), (result.ExitCode, result.Error));
        Assert.Equal(("plugin", "own"), (_box.Folder.Read("opt/cni/bin/bridge"), _box.Folder.Read("opt/cni/bin/portmap")));
        Assert.Contains($"{_box.Folder.Path}/opt/cni/bin/bridge\n", _box.Folder.Read("var/lib/clusterpanel/before/kept"));
        Assert.Equal("right\n", (await _box.RunPlannedAsync("kubernetes-binaries", "h1", "binaries")).Output);
        File.Delete(_box.Folder["opt/cni/bin/bridge"]);
        Assert.Equal(
            "CNI plugins of the package are missing in /opt/cni/bin\n",
            _box.Globalize((await _box.RunPlannedAsync("kubernetes-binaries", "h1", "binaries")).Output)
        );
    }

    [Fact]
    public async Task KubernetesBinaries_HostHasTheCniPlugins_DoesNotOpenTheArchive()
    {
        _box.Folder.Program("tar", $"echo \"$*\" >> {_box.Folder.Path}/calls\n");
        _box.Folder.Write(Kube + "bin/kubelet", "kubelet");
        _box.Folder.Write("usr/bin/kubelet", "kubelet");
        foreach (var plugin in (string[])["bridge", "flannel", "host-local", "loopback", "portmap"])
        {
            _box.Folder.Write("opt/cni/bin/" + plugin, "plugin");
        }

        Assert.Equal(
            "kubelet's unit is missing or differs\n",
            (await _box.RunPlannedAsync("kubernetes-binaries", "h1", "binaries")).Output
        );
        Assert.False(File.Exists(_box.Folder["calls"]));
    }

    [Fact]
    public async Task KubernetesBinaries_PackageIsNotUnpacked_FailsInsteadOfReportingADifference()
    {
        var result = await _box.RunPlannedAsync("kubernetes-binaries", "h1", "binaries");

        Assert.NotEqual(0, result.ExitCode);
        Assert.Equal("", result.Output);
    }
}
