using System.Text.Json;
using ClusterPanel.Core.Etcd;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Tests.Kubeadm;
using ClusterPanel.Core.Tests.Shell;

namespace ClusterPanel.Core.Tests.Steps;

/// <summary>Runs the scripts for etcd's members, data and quota, with programs of the test instead of etcd's.</summary>
public sealed class EtcdShellTests : IDisposable
{
    private const string Argument = "--quota-backend-bytes=4294967296";
    private readonly Sandbox _box = new();

    public void Dispose() => _box.Dispose();

    // etcdctl 3.6 has no "snapshot status": it prints its help, and exits with 0.
    [Theory]
    [InlineData("echo 'fe01cf57, 10, 7, 2.1 MB'", "exit 127", true)]
    [InlineData("echo 'COMMANDS: save'", "echo 'fe01cf57, 10, 7, 2.1 MB, 3.6.0'", true)]
    [InlineData("echo 'COMMANDS: save'", "echo 'Error: snapshot file integrity check failed' >&2; exit 1", false)]
    public async Task Snapshot_EachVersionOfEtcdctl_IsVerified(string etcdctl, string etcdutl, bool whole)
    {
        Directory.CreateDirectory(_box.Folder["var/lib/etcd"]);
        _box.Folder.Program("etcdctl", $"case \"$2\" in save) : > \"$3\" ;; *) {etcdctl} ;; esac\n");
        _box.Folder.Program("etcdutl", etcdutl + "\n");
        _box.Folder.Program("crictl", "exit 1\n");

        var result = await _box.RunPlannedAsync("snapshot-etcd", "h3", "snapshot");

        Assert.Equal(whole ? 0 : 1, result.ExitCode);
        Assert.Equal(whole, File.Exists(_box.Folder["var/lib/clusterpanel/snapshots/before-leaving.db"]));
        Assert.Equal(!whole, result.Error.Contains("the snapshot is incomplete", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("member", "", "no\n")]
    [InlineData("member", "/clusterpanel/restored", "yes\n")]
    [InlineData("before-recovery-20260101-000000", "", "yes\n")]
    public async Task Restored_KeyOrPreviousDataExists_IsReported(string folder, string key, string answer)
    {
        Directory.CreateDirectory(_box.Folder["var/lib/etcd/" + folder]);
        _box.Folder.Program("etcdctl", $"[ \"$2\" != '{key}' ] || echo \"$2\"\n");

        Assert.Equal(answer, (await _box.RunPlannedAsync("upgrade-check-cluster", "h1", "restored")).Output);
    }

    [Theory]
    [InlineData("https://127.0.0.1:2379 is healthy: successfully committed proposal: took = 9.1ms", 0, true)]
    [InlineData("https://127.0.0.1:2379 is unhealthy: failed to commit proposal: Active Alarm(s): NOSPACE ", 1, true)]
    [InlineData("https://127.0.0.1:2379 is unhealthy: failed to commit proposal: context deadline exceeded", 1, false)]
    public async Task Works_AlarmIsActive_Succeeds(string says, int exitCode, bool works)
    {
        _box.Folder.Program("etcdctl", $"echo '{says}' >&2\nexit {exitCode}\n");

        var result = await _box.RunAsync($"{EtcdText.Function}\n{ShellScript.Text("etcd-works-function")}\nworks\n");

        Assert.Equal(works ? 0 : 1, result.ExitCode);
    }

    [Theory]
    [InlineData("")]
    [InlineData("    - --quota-backend-bytes=2147483648\n")]
    public async Task SetQuota_Manifest_HasTheArgumentOnceAndKeepsTheRest(string before)
    {
        const string Start = "metadata:\n  name: etcd\nspec:\n  containers:\n  - command:\n    - etcd\n",
            Rest = "    - --data-dir=/var/lib/etcd\n    name: etcd\n";
        _box.Folder.Write("etc/kubernetes/manifests/etcd.yaml", Start + before + Rest);
        Kubelet(_box, "echo 'it is healthy: '\n");

        var result = await _box.RunPlannedAsync("etcd-quota", "h1", "set-quota");

        Assert.Equal(0, result.ExitCode);
        Assert.Equal($"{Start}    - {Argument}\n{Rest}", _box.Folder.Read("etc/kubernetes/manifests/etcd.yaml"));
    }

    [Fact]
    public async Task SetQuota_EtcdDoesNotStartWithIt_RollsBackAndKeepsTheFileMode()
    {
        const string Manifest = "etc/kubernetes/manifests/etcd.yaml",
            Before = "    - etcd\n";
        File.SetUnixFileMode(_box.Folder.Write(Manifest, Before), UnixFileMode.UserRead | UnixFileMode.UserWrite);
        Kubelet(_box, $"grep -q quota {_box.Folder[Manifest]} || echo 'it is healthy: '\n");

        var result = await _box.RunPlannedAsync("etcd-quota", "h1", "set-quota");

        Assert.Equal((1, Before), (result.ExitCode, _box.Folder.Read(Manifest)));
        Assert.Contains("has its previous settings again", result.Error, StringComparison.Ordinal);
        Assert.Equal(UnixFileMode.UserRead | UnixFileMode.UserWrite, File.GetUnixFileMode(_box.Folder[Manifest]));
    }

    /// <summary>Gives each manifest of etcd a container of its own, and lets 20 seconds pass between two looks at the clock.</summary>
    internal static void Kubelet(Sandbox box, string etcdctl)
    {
        box.Folder.Program("etcdctl", etcdctl);
        box.Folder.Program("crictl", $"cksum < {box.Folder["etc/kubernetes/manifests/etcd.yaml"]}\n");
        box.Folder.Program("ss", "echo LISTEN\n");
        box.Folder.Program("date", $"cd {box.Folder.Path}; echo >> clock; echo $(($(wc -l < clock) * 20))\n");
        foreach (var program in new[] { "sleep", "sync", "systemctl", "journalctl" })
        {
            box.Folder.Program(program, "exit 0\n");
        }
    }

    // As kubeadm 1.16 to 1.23, a later 1.24, and 1.25 write them.
    [Theory]
    [InlineData("/health", "/health", "/metrics", "/metrics")]
    [InlineData("/health?serializable=true", "/health?serializable=false", "/metrics", "/metrics")]
    [InlineData("/health?exclude=NOSPACE&serializable=true", "/health?serializable=false", null, null)]
    public async Task RelaxProbes_ManifestOfEachVersion_HasProbesThatIgnoreAlarms(
        string liveness,
        string startup,
        string? newLiveness,
        string? newStartup
    )
    {
        static string Manifest(string liveness, string startup) =>
            $"    livenessProbe:\n      httpGet:\n        host: 127.0.0.1\n        path: {liveness}\n        port: 2381\n"
            + $"    startupProbe:\n      httpGet:\n        path: {startup}\n"
            + "  volumes:\n  - hostPath:\n      path: /etc/kubernetes/pki/etcd\n";
        const string File = "etc/kubernetes/manifests/etcd.yaml";
        _box.Folder.Write(File, Manifest(liveness, startup));
        _box.Folder.Program("crictl", "echo 4711\n");

        var before = await _box.RunPlannedAsync("etcd-probes", "h1", "probes");

        Assert.Equal(newLiveness is null ? "relaxed 4711\n" : "strict 4711\n", before.Output);
        if (newLiveness is not null)
        {
            Kubelet(_box, "exit 1\n");
            Assert.Equal(0, (await _box.RunPlannedAsync("etcd-probes", "h1", "relax")).ExitCode);
            Assert.Equal(Manifest(newLiveness, newStartup!), _box.Folder.Read(File));
            Assert.StartsWith("relaxed ", (await _box.RunPlannedAsync("etcd-probes", "h1", "probes")).Output, StringComparison.Ordinal);
        }
    }

    [Theory]
    [InlineData(
        "apiVersion: kubeadm.k8s.io/v1beta2\netcd:\n  local:\n    dataDir: /var/lib/etcd\nkind: ClusterConfiguration\n",
        "etcd.local.extraArgs.quota-backend-bytes"
    )]
    [InlineData(
        "apiVersion: kubeadm.k8s.io/v1beta3\netcd:\n  local:\n    dataDir: /var/lib/etcd\n    extraArgs:\n"
            + "      election-timeout: \"5000\"\n      quota-backend-bytes: \"1\"\nkind: ClusterConfiguration\n",
        "etcd.local.extraArgs.quota-backend-bytes"
    )]
    [InlineData(
        "apiVersion: kubeadm.k8s.io/v1beta2\netcd:\n  local: {}\nkind: ClusterConfiguration\n",
        "etcd.local.extraArgs.quota-backend-bytes"
    )]
    [InlineData(
        "apiVersion: kubeadm.k8s.io/v1beta4\netcd:\n  local:\n    dataDir: /var/lib/etcd\n"
            + "    extraArgs:\n    - name: quota-backend-bytes\n      value: \"1\"\n"
            + "    - name: election-timeout\n      value: \"5000\"\nkind: ClusterConfiguration\n",
        null
    )]
    public async Task WriteConfiguration_ConfigMapInAnyForm_HasTheQuotaOnce(string configuration, string? path)
    {
        _box.Folder.Write("configuration", configuration);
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

        var result = await _box.RunPlannedAsync("etcd-quota-configuration", "h1", "write-configuration");

        Assert.Equal((0, ""), (result.ExitCode, result.Error));
        using var patch = JsonDocument.Parse(_box.Folder.Read("patch"));
        var written = patch.RootElement.GetProperty("data").GetProperty("ClusterConfiguration").GetString()!;
        Assert.Equal(1, written.Split("quota-backend-bytes").Length - 1);
        Assert.Equal(
            configuration.Contains("election-timeout", StringComparison.Ordinal),
            written.Contains("election-timeout", StringComparison.Ordinal)
        );
        if (path is not null)
        {
            Assert.Equal("4294967296", Yaml.Value(Yaml.Read(written), path));
        }
        else
        {
            Assert.Contains(
                "    extraArgs:\n    - name: quota-backend-bytes\n      value: \"4294967296\"\n    - name: election-timeout\n",
                written,
                StringComparison.Ordinal
            );
        }

        _box.Folder.Write("configuration", written);
        Assert.Equal("right\n", (await _box.RunPlannedAsync("etcd-quota-configuration", "h1", "configuration")).Output);
    }

    // As etcdctl 3.4 and 3.6 print it, the latter with storage version, size in use, its percentage and the quota.
    [Theory]
    [InlineData(
        "https://10.0.0.11:2379, 8e9e05c52164694d, 3.4.13, 20 kB, false, false, 2, 8, 8, \n"
            + "https://10.0.0.12:2379, bf9071f4639c75cc, 3.4.13, 20 kB, true, false, 2, 8, 8, "
    )]
    [InlineData(
        "https://10.0.0.11:2379, 8e9e05c52164694d, 3.6.4, 3.6.0, 20 kB, 16 kB, 20%, 2.1 GB, false, false, 2, 8, 8, , , false\n"
            + "https://10.0.0.12:2379, bf9071f4639c75cc, 3.6.4, 3.6.0, 20 kB, 16 kB, 20%, 2.1 GB, true, false, 2, 8, 8, , , false"
    )]
    public async Task Leads_StatusOfEachEtcd_NamesTheLeader(string status)
    {
        var result = await _box.RunAsync($"{ShellScript.Text("etcd-leads-function")}\nleads", status + "\n");

        Assert.Equal("bf9071f4639c75cc https://10.0.0.12:2379\n", result.Output);
    }

    [Fact]
    public async Task Members_OutputOfEtcdctl_IsReadAsMembers()
    {
        _box.Folder.Program(
            "etcdctl",
            $$"""
            echo "$ETCDCTL_API $*" >> {{_box.Folder.Path}}/calls
            case "$1" in
              member)
                echo '{"members":[{"ID":171,"name":"h1","peerURLs":["https://10.0.0.11:2380"],"clientURLs":["https://10.0.0.11:2379"]}]}' ;;
              endpoint) echo '[{"endpoint":"https://10.0.0.11:2379","health":true,"took":"1ms"}]'; exit 1 ;;
            esac
            """
        );

        var result = await _box.RunPlannedAsync("verify-cluster", "h1", "members");

        Assert.Equal(0, result.ExitCode);
        var parts = result.Output.Split("\nhealth\n", 2);
        Assert.Equal([new EtcdMember("ab", "h1", "https://10.0.0.11:2380", true)], EtcdMemberList.Parse(parts[0], parts[1]));
        Assert.All(File.ReadAllLines(_box.Folder["calls"]), c => Assert.StartsWith("3 ", c));
    }

    [Theory]
    [InlineData("h1", "", true)]
    [InlineData("h1", "echo /registry/configmaps/kube-system/kubeadm-config", false)]
    [InlineData("h1", "exit 1", false)]
    [InlineData("h1\\nh2", "", false)]
    public async Task Health_EtcdIsAloneWithoutTheClustersData_IsEmptied(string members, string get, bool emptied)
    {
        _box.Folder.Program(
            "etcdctl",
            $$"""
            case "$*" in
              "member list -w json"*) echo '{"members":[]}' ;;
              "member list"*) printf '{{members}}\n' ;;
              get*) {{get}} ;;
            esac
            """
        );

        var result = await _box.RunAsync(EtcdHealthScript.Text);

        Assert.Equal((0, emptied), (result.ExitCode, EtcdHealthScript.IsEmptied(result.Output)));
    }

    [Fact]
    public async Task Members_NoEtcdctlOnTheHost_UsesEtcdsContainer()
    {
        Assert.SkipWhen(Tool.Exists("etcdctl"), "etcdctl is installed here.");
        _box.Folder.Program(
            "crictl",
            $$"""
            echo "$*" >> {{_box.Folder.Path}}/calls
            if [ "$1" = ps ]; then echo 4711; else echo '{"members":[]}'; fi
            """
        );

        await _box.RunPlannedAsync("verify-cluster", "h1", "members");

        Assert.Contains(File.ReadAllLines(_box.Folder["calls"]), c =>
            c.StartsWith("exec 4711 etcdctl member list -w json --endpoints https://127.0.0.1:2379", StringComparison.Ordinal)
        );
    }
}
