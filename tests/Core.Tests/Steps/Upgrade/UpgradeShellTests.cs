using System.Text.Json;
using ClusterPanel.Core.Tests.Shell;

namespace ClusterPanel.Core.Tests.Steps;

/// <summary>Runs the scripts of an upgrade in a folder of the test, with programs of the test instead of Kubernetes'.</summary>
public sealed class UpgradeShellTests : IDisposable
{
    private const string Flags = "var/lib/kubelet/kubeadm-flags.env";

    private static readonly string[] Components = ["etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler"];

    private readonly Sandbox _box = new();

    public void Dispose() => _box.Dispose();

    [Theory]
    [InlineData("k8s.gcr.io/etcd:v1.20.2", "")]
    [InlineData("registry.k8s.io/etcd:v1.20.1", "")]
    [InlineData("", "")]
    [InlineData("k8s.gcr.io/etcd:v1.20.1", " --etcd-upgrade=false")]
    public async Task Upgrade_KubeadmSucceeds_IsUpToDateAndRestartsOnlyAnEtcdWithAnotherImage(string image, string argument)
    {
        Master();
        _box.Folder.Write("images", $"k8s.gcr.io/pause:3.2\n{image}\n");
        Kubeadm("exit 0");
        Assert.Equal(
            "kubeadm has not upgraded it to v1.20.2\n",
            (await _box.RunPlannedAsync("upgrade-control-plane", "h1", "state")).Output
        );

        var result = await _box.RunPlannedAsync("upgrade-control-plane", "h1", "upgrade");

        Assert.Equal((0, ""), (result.ExitCode, result.Error));
        Assert.Equal(
            "upgrade apply v1.20.2 --yes --certificate-renewal=false --ignore-preflight-errors=CreateJob,CoreDNSUnsupportedPlugins "
                + $"--experimental-patches {_box.Folder.Path}/var/lib/clusterpanel/kubeadm/patches{argument}\n",
            _box.Folder.Read("calls")
        );
        Assert.Equal("right\n", (await _box.RunPlannedAsync("upgrade-control-plane", "h1", "state")).Output);
    }

    [Fact]
    public async Task UsedDisk_MasterWithThePackage_SaysWhatIsThere()
    {
        var package = Samples.Package();
        _box.Folder.Program("ctr", $"printf '%s\\n' {string.Join(' ', package.Manifest.Images)}\n");
        _box.Folder.Program("containerd", "exit 0\n");
        _box.Folder.Write($"var/lib/clusterpanel/package/{package.Sha256[..16]}/unpacked", package.Sha256 + "\n");
        _box.Folder.Write("var/lib/etcd/member/snap/db", new string('x', 300_000));
        _box.Folder.Write("etc/kubernetes/tmp/kubeadm-backup-etcd-2026-01-01-10-00-00/etcd/member/snap/db", new string('x', 200_000));

        var result = await _box.RunPlannedAsync("upgrade-check-host", "h1", "used-disk");

        Assert.Equal((0, ""), (result.ExitCode, result.Error));
        Assert.Matches(@"^package unpacked\nimages imported\netcd [23]\d\d\ncopies [12]\d\d\n\z", result.Output);
    }

    [Fact]
    public async Task UsedDisk_NewWorker_HasNothing()
    {
        _box.Folder.Program("ctr", "exit 0\n");
        _box.Folder.Program("containerd", "exit 0\n");

        Assert.Equal("", (await _box.RunPlannedAsync("upgrade-check-host", "h4", "used-disk")).Output);
    }

    // The panel removes the flags of earlier versions from kubeadm's file, and writes 10-kubeadm.conf itself.
    [Fact]
    public async Task KubeletFlags_FilesOfSeveralOwners_NamesThoseThatTheUpgradeKeeps()
    {
        _box.Folder.Write("etc/default/kubelet", "# --old=1\nKUBELET_EXTRA_ARGS=\"--fail-swap-on --node-ip=10.0.0.14 --v 2\"\n");
        _box.Folder.Write("etc/systemd/system/kubelet.service.d/10-kubeadm.conf", "Environment=\"KUBELET=--config=/own\"\n");
        _box.Folder.Write(
            "var/lib/kubelet/kubeadm-flags.env",
            "KUBELET_KUBEADM_ARGS=\"--network-plugin=cni --feature-gates=A=true,B=false --v=4\"\n"
        );

        var result = await _box.RunPlannedAsync("upgrade-check-host", "h4", "kubelet-flags");

        Assert.Equal((0, ""), (result.ExitCode, result.Error));
        Assert.Equal(
            "flag /etc/default/kubelet --fail-swap-on\nflag /etc/default/kubelet --node-ip=10.0.0.14\n"
                + "flag /etc/default/kubelet --v 2\nflag /var/lib/kubelet/kubeadm-flags.env --feature-gates=A=true,B=false\n",
            _box.Globalize(result.Output)
        );
    }

    // Each can have the size of etcd's database, and failed runs leave one as well.
    [Fact]
    public async Task Upgrade_EarlierRunsHaveCopiedEtcdsData_DeletesTheCopiesFirst()
    {
        Master();
        var copy = _box.Folder.Write("etc/kubernetes/tmp/kubeadm-backup-etcd-2026-01-01-10-00-00/etcd/member/snap/db", "data");
        Kubeadm($"[ ! -e {copy} ]");

        var result = await _box.RunPlannedAsync("upgrade-control-plane", "h1", "upgrade");

        Assert.Equal((0, ""), (result.ExitCode, result.Error));
    }

    // kubeadm itself puts manifests back, but not if it was stopped or if the API server works only for a moment.
    [Fact]
    public async Task Upgrade_NewApiServerDoesNotStart_GoesBackToTheManifestsThatKubeadmHasKept()
    {
        Master();
        Kubeadm("exit 1");
        _box.Folder.Program(
            "curl",
            $"""
            case "$*" in
              *:6443/*) grep -q v1.20.1 {Manifest("kube-apiserver")} && printf 200 || printf 000 ;;
              *) printf 200 ;;
            esac

            """
        );

        var result = await _box.RunPlannedAsync("upgrade-control-plane", "h1", "upgrade");

        Assert.Equal(10, result.ExitCode);
        Assert.Contains("this master is back at its previous manifests", result.Error, StringComparison.Ordinal);
        Assert.All(Components, c => Assert.Contains(":v1.20.1", File.ReadAllText(Manifest(c)), StringComparison.Ordinal));
    }

    [Fact]
    public async Task Upgrade_FailsAgainAfterAChangeOfSettings_GoesBackToTheNewSettings()
    {
        Master();
        Kubeadm("exit 1");
        _box.Folder.Program("curl", $"grep -q v1.20.1 {Manifest("kube-apiserver")} && printf 200\n");
        File.SetLastWriteTimeUtc(_box.Folder.Write("var/lib/clusterpanel/kubeadm/upgrading", "v1.20.2\n"), DateTime.UnixEpoch);
        _box.Folder.Write("etc/kubernetes/tmp/kubeadm-backup-manifests-2026-01-01/kube-apiserver.yaml", "v1.20.1 without encryption\n");
        var changed = File.ReadAllText(Manifest("kube-apiserver"));

        await _box.RunPlannedAsync("upgrade-control-plane", "h1", "upgrade");

        Assert.Equal(changed, File.ReadAllText(Manifest("kube-apiserver")));
    }

    [Fact]
    public async Task Upgrade_KubeletIgnoresTheManifestThatWasPutBack_IsRestarted()
    {
        Master();
        Kubeadm("touch stuck; exit 1");
        _box.Folder.Program("curl", "[ -e stuck ] && printf 000 || printf 200\n");
        _box.Folder.Program("systemctl", $"[ \"$*\" = 'restart kubelet' ] && grep -q v1.20.1 {Manifest("kube-apiserver")} && rm stuck\n");

        var result = await _box.RunPlannedAsync("upgrade-control-plane", "h1", "upgrade");

        Assert.Equal(10, result.ExitCode);
        Assert.False(File.Exists(_box.Folder["stuck"]));
        Assert.DoesNotContain("does not respond yet", result.Error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("etcd", "v1.20.1")]
    [InlineData("kube-scheduler", "v1.20.2")]
    public async Task Upgrade_StaticPodRejectsItsConfiguration_StopsKubeadmAndGoesBack(string program, string etcd)
    {
        Master();
        _box.Folder.Program("uname", "echo h1\n");
        var logs = Directory.CreateDirectory(_box.Folder[$"var/log/pods/kube-system_{program}-h1_1/{program}"]).FullName;
        Kubeadm(
            $"""
            sed -i s/v1.20.1/v1.20.2/ {Manifest("etcd")}
            for start in 0 1 2; do echo 'Error: unknown flag: --old' > {logs}/$start.log; done
            exec tail -f /dev/null
            """
        );

        var result = await _box.RunPlannedAsync("upgrade-control-plane", "h1", "upgrade");

        Assert.Equal(10, result.ExitCode);
        Assert.StartsWith(
            $"[ERROR {program}]: exited 3 times with the same error: Error: unknown flag",
            result.Error,
            StringComparison.Ordinal
        );
        Assert.Equal([etcd, "v1.20.1", "v1.20.1", "v1.20.1"], Components.Select(c => File.ReadAllText(Manifest(c)).Trim().Split(':')[^1]));
    }

    [Fact]
    public async Task Restore_StoppedWithoutAManifest_PutsItBack()
    {
        Master();
        _box.Folder.Write("var/lib/clusterpanel/kubeadm/upgrading", "v1.20.2\n");
        File.SetLastWriteTimeUtc(_box.Folder["var/lib/clusterpanel/kubeadm/upgrading"], DateTime.UtcNow.AddMinutes(-1));
        var kept = _box.Folder.Write("etc/kubernetes/tmp/kubeadm-backup-manifests-2026-01-02/kube-scheduler.yaml", "kept\n");
        File.Delete(Manifest("kube-scheduler"));

        var result = await _box.RunPlannedAsync("upgrade-control-plane", "h1", "restore");

        Assert.Equal((0, ""), (result.ExitCode, result.Error));
        Assert.Equal(File.ReadAllText(kept), File.ReadAllText(Manifest("kube-scheduler")));
    }

    [Theory]
    [InlineData(
        "v1.20.2",
        "apiVersion: kubeadm.k8s.io/v1beta2\ncontrollerManager:\n  extraArgs:\n"
            + "    experimental-cluster-signing-duration: 867834h\nkind: ClusterConfiguration\n",
        "apiVersion: kubeadm.k8s.io/v1beta2\ncontrollerManager:\n  extraArgs:\n"
            + "    cluster-signing-duration: 867834h\nkind: ClusterConfiguration\n"
    )]
    // The controller manager of 1.18 only has the old name.
    [InlineData(
        "v1.18.8",
        "apiVersion: kubeadm.k8s.io/v1beta2\ncontrollerManager:\n  extraArgs:\n"
            + "    experimental-cluster-signing-duration: 867834h\nimageRepository: a.example\nkubernetesVersion: v1.17.5\n",
        "apiVersion: kubeadm.k8s.io/v1beta2\ncontrollerManager:\n  extraArgs:\n"
            + "    experimental-cluster-signing-duration: 867834h\nimageRepository: k8s.gcr.io\nkubernetesVersion: v1.17.5\n"
    )]
    // The package has its images in another repository than the cluster's first one.
    [InlineData(
        "v1.20.2",
        "apiVersion: kubeadm.k8s.io/v1beta2\nimageRepository: registry.example.org:5000/k8s\nkind: ClusterConfiguration\n",
        "apiVersion: kubeadm.k8s.io/v1beta2\nimageRepository: k8s.gcr.io\nkind: ClusterConfiguration\n"
    )]
    [InlineData(
        "v1.31.0",
        "apiVersion: kubeadm.k8s.io/v1beta4\ncaCertificateValidityPeriod: 87600h0m0s\ncertificateValidityPeriod: 8760h0m0s\n"
            + "kind: ClusterConfiguration\n",
        "apiVersion: kubeadm.k8s.io/v1beta4\ncaCertificateValidityPeriod: 867834h0m0s\ncertificateValidityPeriod: 867834h0m0s\n"
            + "kind: ClusterConfiguration\n"
    )]
    public async Task Configuration_OfKubeadm_GetsTheRepositoryTheValidityAndNewNames(string version, string before, string after)
    {
        _box.Folder.Write("configuration", before);
        _box.Folder.Program(
            "kubectl",
            $$"""
            case "$*" in
              *patch*) while [ $# -gt 0 ]; do [ "$1" != -p ] || printf '%s' "$2" > {{_box.Folder.Path}}/patch; shift; done ;;
              *resourceVersion*) printf 4711 ;;
              *) cat {{_box.Folder.Path}}/configuration ;;
            esac

            """
        );
        Assert.Equal("kubeadm's configuration lacks a setting\n", (await StateAsync()).Output);

        var result = await _box.RunPlannedAsync("configure-upgrade", "h1", "write-configuration", version: version);

        Assert.Equal((0, ""), (result.ExitCode, result.Error));
        using var patch = JsonDocument.Parse(_box.Folder.Read("patch"));
        Assert.Equal("4711", patch.RootElement.GetProperty("metadata").GetProperty("resourceVersion").GetString());
        var written = patch.RootElement.GetProperty("data").GetProperty("ClusterConfiguration").GetString()!;
        Assert.Equal(after, written);
        _box.Folder.Write("configuration", written);
        Assert.Equal("right\n", (await StateAsync()).Output);

        Task<ToolResult> StateAsync() => _box.RunPlannedAsync("configure-upgrade", "h1", "configuration", version: version);
    }

    [Fact]
    public async Task RestartKubelet_FlagsOfAnEarlierKubeadm_AreRemovedWithOtherPackages()
    {
        _box.Folder.Program("containerd", "exit 0\n");
        _box.Folder.Write(
            Flags,
            "KUBELET_KUBEADM_ARGS=\"--container-runtime=remote --container-runtime-endpoint=unix:///x.sock --node-ip=10.0.0.11\"\n"
        );
        _box.Folder.Write("var/lib/clusterpanel/package/0123456789abcdef/kube/Metadata", "");
        _box.Folder.Write("var/lib/clusterpanel/package/fedcba9876543210/kube/Metadata", "");
        _box.Folder.Program("systemctl", $"echo \"$*\" >> {_box.Folder.Path}/calls\n");

        var result = await _box.RunPlannedAsync("upgrade-node", "h1", "restart-kubelet", version: Samples.NewVersion);

        Assert.Equal((0, ""), (result.ExitCode, result.Error));
        Assert.Equal("KUBELET_KUBEADM_ARGS=\"--container-runtime-endpoint=unix:///x.sock --node-ip=10.0.0.11\"\n", _box.Folder.Read(Flags));
        Assert.Equal("daemon-reload\nrestart kubelet\n", _box.Folder.Read("calls"));
        Assert.Equal(["0123456789abcdef"], Directory.GetDirectories(_box.Folder["var/lib/clusterpanel/package"]).Select(Path.GetFileName));
    }

    // On a full disk, kubelet deletes the pause image that containerd uses, unless its flags name that one or it is pinned.
    [Theory]
    [InlineData("v1.31.0", "var/lib/clusterpanel/installed/containerd", "registry.k8s.io/pause:3.10", true)]
    [InlineData("v1.31.0", "etc/containerd/before-clusterpanel/config.toml", "registry.k8s.io/pause:3.10", true)]
    [InlineData("v1.31.0", "an-owners-containerd", "k8s.gcr.io/pause:3.1", true)]
    [InlineData("v1.35.0", "var/lib/clusterpanel/installed/containerd", "registry.k8s.io/pause:3.10", false)]
    public async Task RestartKubelet_ContainerdStays_KeepsThePauseImageThatItUses(string version, string mark, string image, bool hasFlag)
    {
        _box.Folder.Write(mark, "");
        var settings = _box.Folder.Write("etc/containerd/config.toml", "  sandbox_image = \"k8s.gcr.io/pause:3.1\"\n");
        File.SetUnixFileMode(settings, UnixFileMode.UserRead | UnixFileMode.UserWrite);
        _box.Folder.Write(Flags, "KUBELET_KUBEADM_ARGS=\"--pod-infra-container-image=k8s.gcr.io/pause:3.2 --node-ip=10.0.0.11\"\n");
        _box.Folder.Program("containerd", $"cat {settings}\n");
        _box.Folder.Program("ctr", $"echo \"$*\" > {_box.Folder.Path}/pinned\n");
        var socket = _box.Folder.Write("run/containerd/containerd.sock", "");
        _box.Folder.Program(
            "systemctl",
            $"echo \"$*\" >> {_box.Folder.Path}/calls\n[ \"$*\" != 'restart containerd' ] || touch {socket}\n"
        );

        var first = await _box.RunPlannedAsync("upgrade-node", "h1", "restart-kubelet", version: version);
        var again = await _box.RunPlannedAsync("upgrade-node", "h1", "restart-kubelet", version: version);

        Assert.Equal((0, "", 0, ""), (first.ExitCode, first.Error, again.ExitCode, again.Error));
        Assert.Equal($"  sandbox_image = \"{image}\"\n", _box.Folder.Read("etc/containerd/config.toml"));
        Assert.Equal(UnixFileMode.UserRead | UnixFileMode.UserWrite, File.GetUnixFileMode(settings));
        Assert.Equal($"-n k8s.io images label {image} io.cri-containerd.pinned=pinned\n", _box.Folder.Read("pinned"));
        Assert.Equal(
            $"KUBELET_KUBEADM_ARGS=\"--node-ip=10.0.0.11{(hasFlag ? " --pod-infra-container-image=" + image : "")}\"\n",
            _box.Folder.Read(Flags)
        );
        const string Kubelet = "daemon-reload\nrestart kubelet\n";
        Assert.Equal((image == "k8s.gcr.io/pause:3.1" ? "" : "restart containerd\n") + Kubelet + Kubelet, _box.Folder.Read("calls"));
    }

    [Fact]
    public async Task RestartKubelet_ContainerdHasNoSettings_Succeeds()
    {
        _box.Folder.Write("var/lib/clusterpanel/installed/containerd", "");
        foreach (var program in new[] { "containerd", "ctr", "systemctl" })
        {
            _box.Folder.Program(program, "exit 0\n");
        }

        var result = await _box.RunPlannedAsync("upgrade-node", "h1", "restart-kubelet", version: Samples.NewVersion);

        Assert.Equal((0, ""), (result.ExitCode, result.Error));
    }

    // A working master in v1.20.1. Waits take no time, because the clock jumps a minute whenever somebody reads it.
    private void Master()
    {
        foreach (var component in Components)
        {
            _box.Folder.Write($"etc/kubernetes/manifests/{component}.yaml", $"    image: k8s.gcr.io/{component}:v1.20.1\n");
        }

        _box.Folder.Write("time", "1000000000\n");
        _box.Folder.Program(
            "date",
            $"read -r now < {_box.Folder.Path}/time\necho $((now + 60)) > {_box.Folder.Path}/time\necho \"$now\"\n"
        );
        _box.Folder.Program("sleep", "exec /bin/sleep 0.05\n");
        _box.Folder.Program("curl", "printf 200\n");
        _box.Folder.Program("kubectl", "exit 0\n");
        _box.Folder.Program("etcdctl", "case \"$2\" in health) echo '127.0.0.1:2379 is healthy: took 9ms' ;; *) exit 1 ;; esac\n");
    }

    // Keeps the manifests, and writes new ones.
    private void Kubeadm(string end)
    {
        var file = _box.Folder.Write(
            "var/lib/clusterpanel/package/0123456789abcdef/kube/bin/kubeadm",
            $"""
            #!/bin/sh
            [ "$1" != config ] || exec cat {_box.Folder.Path}/images
            echo "$*" >> {_box.Folder.Path}/calls
            sleep 1
            kept={_box.Folder.Path}/etc/kubernetes/tmp/kubeadm-backup-manifests-2026-01-02
            mkdir -p "$kept"
            cp {_box.Folder.Path}/etc/kubernetes/manifests/*.yaml "$kept"/
            sed -i s/v1.20.1/v1.20.2/ {_box.Folder.Path}/etc/kubernetes/manifests/kube-*.yaml
            {end}

            """
        );
        File.SetUnixFileMode(file, UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute);
    }

    private string Manifest(string component) => _box.Folder[$"etc/kubernetes/manifests/{component}.yaml"];
}
