using ClusterPanel.Core.Etcd;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Pki;
using ClusterPanel.Core.Tests.Kubeadm;
using ClusterPanel.Core.Tests.Shell;

namespace ClusterPanel.Core.Tests.Steps;

/// <summary>Runs the scripts around kubeadm, with programs of the test instead of kubeadm.</summary>
public sealed class KubeadmStepShellTests : IDisposable
{
    private const string Token = "abcdef.0123456789abcdef";
    private readonly Sandbox _box = new();

    public KubeadmStepShellTests()
    {
        // The program stores its arguments and configuration. The file "fails" makes it fail.
        _box.Folder.Program(
            "kubeadm",
            $$"""
            echo "kubeadm $*" >> {{_box.Folder.Path}}/calls
            while [ $# -gt 0 ]; do [ "$1" != --config ] || cat "$2" > {{_box.Folder.Path}}/configuration; shift; done
            [ ! -e discovery.conf ] || cp -p discovery.conf discovered
            [ ! -e {{_box.Folder.Path}}/fails ] || { echo "kubeadm fails" >&2; exit 1; }
            """
        );
        _box.Folder.Program("journalctl", "exit 0\n");
        _box.Folder.Program("systemctl", $"echo \"systemctl $*\" >> {_box.Folder.Path}/calls\n");
    }

    private bool Joined => File.Exists(_box.Folder["var/lib/clusterpanel/kubeadm/joined"]);

    private bool ConfigurationIsThere => File.Exists(_box.Folder["join.yaml"]) || File.Exists(_box.Folder["discovery.conf"]);

    public void Dispose() => _box.Dispose();

    [Fact]
    public async Task JoinWorker_TokenAndCa_AreInTheConfigurationOnlyWhileKubeadmRuns()
    {
        var result = await _box.RunPlannedAsync("join-worker", "h4", "join", $"{Token}\nc0ffee\n");

        Assert.Equal((0, ""), (result.ExitCode, result.Error));
        var given = Yaml.ByKind(_box.Folder.Read("configuration"))["JoinConfiguration"];
        Assert.Equal(Token, Yaml.Value(given, "discovery.tlsBootstrapToken"));
        var discovery = _box.Folder.Read("discovered");
        Assert.Contains(
            "\"https://apiserver.cluster.local:6443\", certificate-authority-data: \"c0ffee\"",
            discovery,
            StringComparison.Ordinal
        );
        Assert.Contains($"token: \"{Token}\"", discovery, StringComparison.Ordinal);
        Assert.Equal(UnixFileMode.UserRead | UnixFileMode.UserWrite, File.GetUnixFileMode(_box.Folder["discovered"]));
        Assert.False(ConfigurationIsThere);
        Assert.True(Joined);
    }

    [Fact]
    public async Task JoinWorker_KubeadmFails_LeavesNoTokenAndNoMark()
    {
        _box.Folder.Write("fails", "");

        var result = await _box.RunPlannedAsync("join-worker", "h4", "join", $"{Token}\nc0ffee\n");

        Assert.Equal((1, "kubeadm fails\n"), (result.ExitCode, result.Error));
        Assert.False(ConfigurationIsThere);
        Assert.False(Joined);
    }

    [Fact]
    public async Task JoinWorker_VerboseKubeadm_LogsOnlyWhyItTriesAgain()
    {
        const string Why = "I1227 06:19:45.895742 1844 token.go:250] [discovery] Retrying due to error: connection refused";
        _box.Folder.Program("kubeadm", $"echo 'I1227 06:19:45.547579 1844 checks.go:514] running all checks' >&2; echo '{Why}' >&2\n");

        var result = await _box.RunPlannedAsync("join-worker", "h4", "join", $"{Token}\nc0ffee\n");

        Assert.Equal((0, Why + "\n"), (result.ExitCode, result.Error));
    }

    // Every other run of kubeadm would have to find the cluster again, while the next master waits.
    [Theory]
    [InlineData(Samples.DockerVersion, " --experimental-kustomize /var/lib/clusterpanel/kubeadm/patches")]
    [InlineData(Samples.OldVersion, " --experimental-patches /var/lib/clusterpanel/kubeadm/patches")]
    [InlineData(Samples.NewVersion, "")]
    public async Task JoinMaster_AnyVersion_RunsKubeadmOnce(string version, string arguments)
    {
        var result = await _box.RunPlannedAsync("join-control-plane", "h2", "join", $"{Token}\nc0ffee\n", version);

        Assert.Equal(0, result.ExitCode);
        Assert.Equal([$"kubeadm join --config join.yaml --v=1{arguments}"], File.ReadAllLines(_box.Folder["calls"]).Select(_box.Globalize));
        Assert.True(Joined);
        Assert.False(ConfigurationIsThere);
    }

    [Fact]
    public async Task Init_Configuration_IsThatOfThePlan()
    {
        var result = await _box.RunPlannedAsync("kubeadm-init", "h1", "init");

        Assert.Equal((0, ""), (result.ExitCode, result.Error));
        var spec = Samples.Spec();
        Assert.Equal(
            InitConfiguration.Text(spec, spec.Members[0], Samples.Package().Manifest).Trim(),
            _box.Globalize(_box.Folder.Read("configuration").Trim())
        );
    }

    // kubeadm's own probes would have to be changed later, and etcd restarted.
    [Theory]
    [InlineData("kubeadm-init", "h1", "init")]
    [InlineData("join-control-plane", "h2", "join")]
    public async Task NewMaster_OldKubernetes_GetsProbesOfEtcdThatIgnoreAlarms(string step, string host, string command)
    {
        var result = await _box.RunPlannedAsync(step, host, command, $"{Token}\nc0ffee\n");

        Assert.Equal((0, ""), (result.ExitCode, result.Error));
        Assert.Contains(
            " --experimental-patches /var/lib/clusterpanel/kubeadm/patches",
            _box.Globalize(_box.Folder.Read("calls")),
            StringComparison.Ordinal
        );
        var patch = _box.Folder.Read("var/lib/clusterpanel/kubeadm/patches/etcd.yaml").Split('\n', StringSplitOptions.TrimEntries);
        Assert.Equal(
            ["livenessProbe:", "path: /metrics", "startupProbe:", "path: /metrics"],
            patch.Where(l => l.EndsWith("Probe:", StringComparison.Ordinal) || l.StartsWith("path:", StringComparison.Ordinal))
        );
        // kubelet could reject the pod otherwise. In a strategic merge patch, null removes the request.
        Assert.Contains("ephemeral-storage: null", patch);
    }

    [Fact]
    public async Task EtcdWatch_KubeletRejectedThePod_RestartsKubeletAndSaysSo()
    {
        await Tool.RunAsync("mkfifo", _box.Folder["etc/seen"]);
        _box.Folder.Program("journalctl", "echo 'kubelet: Failed to admit pod etcd-h2_kube-system(1) - Update plugin resources failed'\n");
        _box.Folder.Program("systemctl", $"echo \"$*\" > {_box.Folder["etc/seen"]}\n");
        var text = EtcdText.Watch("h2").Replace("sleep 2", "sleep 0.05", StringComparison.Ordinal);

        var result = await _box.RunAsync($"{text}\nread -r said < /etc/seen\nkill \"$watcher\"\necho \"$said\"");

        Assert.Equal(
            "kubelet rejected etcd's static pod because it had not read the disk size yet; restarting kubelet\nrestart kubelet\n",
            result.Output
        );
    }

    [Theory]
    [InlineData("kubeadm-init", "h1")]
    [InlineData("join-control-plane", "h2")]
    [InlineData("join-worker", "h4")]
    public async Task Undo_OwnerHasFilesBesideThoseOfKubeadm_LeavesExactlyThese(string step, string host)
    {
        string[] own =
        [
            "etc/kubernetes/manifests/vip.yaml",
            "etc/kubernetes/pki/encryption.yaml",
            "etc/kubernetes/pki/etcd/backup.key",
            "var/lib/kubelet/config.json",
            "var/lib/kubelet/pki/own.pem",
        ];
        string[] others = ["etc/kubernetes/manifests/etcd.yaml", "var/lib/kubelet/pki/kubelet-client-2026-01-02-03-04-05.pem"];
        Array.ForEach([.. own, .. others], file => _box.Folder.Write(file, ""));
        _box.Folder.Program("crictl", "exit 0\n");
        await File.WriteAllBytesAsync(_box.Folder["files.tar"], TestPki.Everything.RawOutput, TestContext.Current.CancellationToken);
        var copied = await _box.RunAsync($"exec < files.tar\n{Sandbox.Planned("kubeadm-init", "h1", "copy-pki")}");

        var undone = await _box.RunPlannedAsync(step, host, "undo");

        Assert.Equal((0, 0), (copied.ExitCode, undone.ExitCode));
        var left = await _box.RunAsync("find etc/kubernetes var/lib/kubelet ! -type d");
        Assert.Equal(own, left.Output.Trim().Split('\n').Order(StringComparer.Ordinal));
        Assert.DoesNotContain("kubeadm reset", _box.Folder.Read("calls"), StringComparison.Ordinal);
        Assert.Equal("absent\n", (await _box.RunPlannedAsync(step, host, "state")).Output);
    }

    [Fact]
    public async Task State_InitEndedWhileItCreatedCertificates_IsPartial()
    {
        Assert.Equal("absent\n", (await _box.RunPlannedAsync("kubeadm-init", "h1", "state")).Output);

        _box.Folder.Write("etc/kubernetes/pki/sa.key", "");

        Assert.Equal("partial\n", (await _box.RunPlannedAsync("kubeadm-init", "h1", "state")).Output);
    }

    [Fact]
    public async Task State_InitSucceededAndItsApiIsUnreachable_IsDone()
    {
        _box.Folder.Write("etc/kubernetes/admin.conf", "");
        _box.Folder.Write("etc/kubernetes/manifests/kube-apiserver.yaml", "");
        _box.Folder.Program("kubectl", "exit 1\n");
        Assert.Equal("partial\n", (await _box.RunPlannedAsync("kubeadm-init", "h1", "state")).Output);

        _box.Folder.Write("var/lib/clusterpanel/kubeadm/initialised", "");

        Assert.Equal("done\n", (await _box.RunPlannedAsync("kubeadm-init", "h1", "state")).Output);
    }

    [Theory]
    [InlineData("    - --force-new-cluster\n", "yes\n")]
    [InlineData("    - --name=h1\n", "no\n")]
    [InlineData(null, "no\n")]
    public async Task BeginsAnew_FlagIsSetOrNot_IsReported(string? manifest, string expected)
    {
        if (manifest is not null)
        {
            _box.Folder.Write("etc/kubernetes/manifests/etcd.yaml", manifest);
        }

        Assert.Equal(expected, (await _box.RunPlannedAsync("join-control-plane", "h2", "begins-anew")).Output);
    }

    [Fact]
    public async Task State_JoinedMaster_IsJoinedOnlyWithTheMark()
    {
        _box.Folder.Write("etc/kubernetes/kubelet.conf", "");
        _box.Folder.Write("etc/kubernetes/manifests/etcd.yaml", "");
        Assert.Equal("partial\n", (await _box.RunPlannedAsync("join-control-plane", "h2", "state")).Output);

        _box.Folder.Write("var/lib/clusterpanel/kubeadm/joined", "");

        Assert.Equal("joined\n", (await _box.RunPlannedAsync("join-control-plane", "h2", "state")).Output);
    }

    [Fact]
    public async Task CopyPki_AfterAnIncompleteCopy_WritesOnlyTheFilesReadableOnlyByRoot()
    {
        _box.Folder.Write("etc/kubernetes/pki/apiserver.key", "half of a key");
        await File.WriteAllBytesAsync(_box.Folder["files.tar"], TestPki.Everything.RawOutput, TestContext.Current.CancellationToken);

        var result = await _box.RunAsync($"exec < {_box.Folder["files.tar"]}\n{Sandbox.Planned("kubeadm-init", "h1", "copy-pki")}");

        Assert.Equal((0, ""), (result.ExitCode, result.Error));
        Assert.StartsWith(
            "-----BEGIN RSA PRIVATE KEY-----",
            _box.Folder.Read("etc/kubernetes/pki/apiserver.key"),
            StringComparison.Ordinal
        );
        foreach (var file in (string[])["pki/ca.key", "pki/sa.key", "pki/etcd/ca.key", "pki/apiserver.key", "admin.conf", "kubelet.conf"])
        {
            Assert.Equal(UnixFileMode.UserRead | UnixFileMode.UserWrite, File.GetUnixFileMode(_box.Folder["etc/kubernetes/" + file]));
        }

        // Where kubelet looks for its serving certificate when it starts.
        Assert.Equal(
            ["kubelet.crt", "kubelet.key"],
            Directory.GetFiles(_box.Folder["var/lib/kubelet/pki"]).Select(Path.GetFileName).Order(StringComparer.Ordinal)
        );
        Assert.False(File.Exists(_box.Folder["etc/kubernetes/kubelet.key"]));
    }

    [Fact]
    public async Task CopyPki_JoiningMaster_KubeletGetsItsClientCertificateInOneFile()
    {
        var files = new FileArchive { ["kubelet-client.crt"] = "certificate\n", ["kubelet-client.key"] = "key\n" };
        await File.WriteAllBytesAsync(_box.Folder["files.tar"], files.ToTar(), TestContext.Current.CancellationToken);

        var result = await _box.RunAsync($"exec < {_box.Folder["files.tar"]}\n{Sandbox.Planned("join-control-plane", "h2", "copy-pki")}");

        Assert.Equal((0, ""), (result.ExitCode, result.Error));
        Assert.Equal("certificate\nkey\n", _box.Folder.Read("var/lib/kubelet/pki/kubelet-client-current.pem"));
    }

    [Fact]
    public async Task Pki_OfAMaster_IsReadAsAnArchiveOfWhatIsCopied()
    {
        foreach (var file in JoinMaterial.PkiFiles.Append("apiserver.key"))
        {
            _box.Folder.Write("etc/kubernetes/pki/" + file, "content of " + file);
        }

        var packed = await _box.RunPlannedAsync("join-control-plane", "h2", "pki");

        Assert.Equal(0, packed.ExitCode);
        Assert.Equal(JoinMaterial.PkiFiles.Order(StringComparer.Ordinal), FileArchive.Read(packed.RawOutput).Names);
    }
}
