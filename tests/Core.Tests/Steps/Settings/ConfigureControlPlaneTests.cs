using ClusterPanel.Core.Steps;
using ClusterPanel.Core.Tests.Shell;

namespace ClusterPanel.Core.Tests.Steps;

public sealed class ConfigureControlPlaneTests : IDisposable
{
    private const string Step = "configure-control-plane";
    private const string Manifest = "etc/kubernetes/manifests/kube-apiserver.yaml";
    private const string Settings = "var/lib/clusterpanel/settings";
    private const string Old = "- --advertise-address=10.0.0.1\n";

    private readonly Sandbox _box = new();

    public void Dispose() => _box.Dispose();

    [Fact]
    public void RunAsync_AfterAnInterruption_GoesBackAndSavesEtcdFirst()
    {
        var bench = Bench("interrupted", "h3");

        bench.Run();

        Assert.Equal(["h1 go-back", "h1 snapshot", "h1 configure"], bench.Changes);
    }

    [Fact]
    public void RunAsync_AnotherMemberIsDown_RestartsNothing()
    {
        var bench = Bench("right", "h3!");

        Assert.Contains("h3 unhealthy", bench.RunFails().Message, StringComparison.Ordinal);
        Assert.DoesNotContain("h1 configure", bench.Changes);
    }

    [Theory]
    [InlineData("- --good", 0, Old + "- --good\n", "new")]
    [InlineData("- --bad", RejectedConfiguration.ExitCode, Old, "old")]
    public async Task Configure_NewManifestAndFile_StayOnlyIfTheComponentComesUp(string flag, int code, string manifest, string file)
    {
        Master(flag);
        _box.Folder.Write("etc/policy", "old");
        _box.Folder.Write($"{Settings}/files{_box.Folder["etc/policy"]}", "new");

        var result = await _box.RunPlannedAsync(Step, "h1", "configure", "apiVersion: a");

        Assert.Equal((code, manifest, file), (result.ExitCode, _box.Folder.Read(Manifest), _box.Folder.Read("etc/policy")));
        Assert.Equal(code != 0, result.Error.Contains("unknown flag: --bad", StringComparison.Ordinal));
        Assert.Equal("right\n", (await _box.RunPlannedAsync(Step, "h1", "unfinished")).Output);
    }

    [Theory]
    [InlineData("v1.19.3", "/usr/bin/kubeadm", "old")]
    [InlineData(Samples.OldVersion, "/kube/bin/kubeadm", "new")]
    public async Task Configure_UpgradeIsHalfDone_KeepsTheVersionOfTheStaticPods(string version, string kubeadm, string repository)
    {
        Master("");
        _box.Folder.Write(Manifest, $"{Old}image: old/kube-apiserver:{version}\n");
        _box.Folder.Program("unshare", "echo \"$*\" > call; cp etc/kubernetes/manifests/* new; sed -i s/old/new/ new/*\n");
        foreach (var (folder, own) in new[] { ("usr/bin", "v1.19.3"), ("var/lib/clusterpanel/package/a/kube/bin", Samples.OldVersion) })
        {
            _box.Folder.Program("kubelet", $"echo Kubernetes {own}\n");
            File.Move(_box.Folder["bin/kubelet"], _box.Folder.Write(folder + "/kubelet", ""), overwrite: true);
        }

        await _box.RunPlannedAsync(Step, "h1", "configure", "apiVersion: a");

        Assert.Contains(kubeadm, _box.Folder.Read("call"), StringComparison.Ordinal);
        Assert.Contains($"kubernetesVersion: {version}", _box.Folder.Read("kubeadm.yaml"), StringComparison.Ordinal);
        Assert.Equal($"{Old}image: {repository}/kube-apiserver:{version}\n", _box.Folder.Read(Manifest));
    }

    [Theory]
    [InlineData("", "(this master has its previous settings again)\n")]
    [InlineData("- --bad-too\n", "kube-apiserver is not back yet)\n")]
    public async Task Configure_ComponentExits_SaysWhetherItIsBack(string before, string end)
    {
        Master("- --bad");
        _box.Folder.Write(Manifest, Old + before);

        Assert.EndsWith(end, (await _box.RunPlannedAsync(Step, "h1", "configure", "apiVersion: a")).Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task GoBack_HostLostPowerInTheMiddle_PutsThePreviousManifestBack()
    {
        Master("");
        _box.Folder.Write(Manifest, Old + "- --bad\n");
        _box.Folder.Write($"{Settings}/previous/kube-apiserver.yaml", Old);
        Assert.NotEqual("right\n", (await _box.RunPlannedAsync(Step, "h1", "unfinished")).Output);

        var result = await _box.RunPlannedAsync(Step, "h1", "go-back");

        Assert.Equal((0, Old), (result.ExitCode, _box.Folder.Read(Manifest)));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task GoBack_AfterAnInterruption_KeepsWhatHasChangedSince(bool hasChanged)
    {
        Master("- --good");
        _box.Folder.Write("etc/keys", "old");
        _box.Folder.Write($"{Settings}/files{_box.Folder["etc/keys"]}", "new");
        _box.Folder.Program("touch", "exit 1\n");
        await _box.RunPlannedAsync(Step, "h1", "configure", "apiVersion: a");
        Assert.Equal("new", _box.Folder.Read("etc/keys"));
        if (hasChanged)
        {
            _box.Folder.Write("etc/keys", "later");
            _box.Folder.Write(Manifest, "later");
        }

        var result = await _box.RunPlannedAsync(Step, "h1", "go-back");

        Assert.Equal(
            hasChanged ? (0, "later", "later") : (0, Old, "old"),
            (result.ExitCode, _box.Folder.Read(Manifest), _box.Folder.Read("etc/keys"))
        );
    }

    [Fact]
    public async Task Upgrade_AfterAnInterruption_LeavesNothingToGoBackTo()
    {
        _box.Folder.Write($"{Settings}/previous/kube-apiserver.yaml", Old);
        _box.Folder.Program("sync", "exit 0\n");
        var script = Sandbox.Planned("upgrade-control-plane", "h1", "upgrade");

        await _box.RunAsync(script.Replace("\nkeep_copies\n", "\nexit\n", StringComparison.Ordinal));

        Assert.Equal("right\n", (await _box.RunPlannedAsync(Step, "h1", "unfinished")).Output);
    }

    private static StepBench Bench(string state, string third) =>
        new StepBench(Step, "h1")
            .With(new ConfigureControlPlane(), new(null, null, ["etcd"]))
            .On("h1", "unfinished", state)
            .On("h1", "api-ready", "")
            .On("h2", "api-ready", "")
            .On("h2", "configuration", "kind: ClusterConfiguration")
            .On("h1", "members", Etcdctl.Members("h1", "h2", third))
            .Takes("h1", "members", 60);

    // Its kubeadm adds the flag. Each manifest has a container of its own, and one with --bad exits again and again.
    private void Master(string flag)
    {
        const string Logs = "var/log/pods/kube-system_kube-apiserver-h1_1/kube-apiserver";
        _box.Folder.Program("uname", "echo h1\n");
        _box.Folder.Write(Manifest, Old);
        _box.Folder.Write("etc/kubernetes/manifests/etcd.yaml", "kind: Pod\n");
        _box.Folder.Program("unshare", $"cp etc/kubernetes/manifests/* new; echo '{flag}' >> new/kube-apiserver.yaml\n");
        _box.Folder.Program(
            "crictl",
            $"""
            cd {_box.Folder.Path}
            grep -q bad {Manifest} || exec cksum {Manifest}
            mkdir -p {Logs}
            echo 'now stderr F Error: unknown flag: --bad' > {Logs}/$$.log
            touch -d tomorrow {Logs}/$$.log
            """
        );
        _box.Folder.Program("curl", "echo 200\n");
        foreach (var program in new[] { "ss", "sleep", "sync", "systemctl", "journalctl" })
        {
            _box.Folder.Program(program, "exit 0\n");
        }
    }
}
