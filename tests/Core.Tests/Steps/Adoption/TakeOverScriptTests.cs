using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Steps;
using ClusterPanel.Core.Tests.Shell;

namespace ClusterPanel.Core.Tests.Steps;

public sealed class TakeOverScriptTests : IDisposable
{
    private const string Units = "etc/systemd/system/";
    private const string Flags = "var/lib/kubelet/kubeadm-flags.env";
    private const string Unit = """
        [Unit]
        Description=kubelet
        RequiresMountsFor=/data
        [Service]
        ExecStartPre=/opt/kubelet-pre-start.sh
        Environment="KUBELET_EXTRA_ARGS=--node-ip=10.0.0.11"
        ExecStart=/usr/local/bin/kubelet \
          --max-pods 200
        Restart=always
        [Install]
        WantedBy=multi-user.target

        """;

    private readonly Sandbox _node = new();

    public TakeOverScriptTests()
    {
        var folder = _node.Folder;
        folder.Write(Units + "kubelet.service", Unit);
        folder.Write(Flags, "KUBELET_KUBEADM_ARGS=\"--v=2\"\n");
        folder.Write("etc/default/kubelet", "KUBELET_EXTRA_ARGS=--node-labels=a=b\n");
        folder.Write("etc/kubernetes/kubelet.conf", "    server: https://10.0.0.11:6443\n");
        folder.Write("proc/7/cmdline", "kubelet\0--config=x\0--v=2\0--node-labels=a=b\0--node-ip=10.0.0.11\0--max-pods\u0000200\0");
        folder.Write("usr/local/bin/kubelet", "program");
        Directory.CreateDirectory(folder["usr/bin"]);
        Directory.CreateDirectory(folder["var/lib/clusterpanel"]);
        var unit = folder[Units + "kubelet.service"];
        folder.Program("systemctl", $"case $1 in show) echo MainPID=7 ;; cat) echo '# {unit}'; cat {unit} ;; esac");
        folder.Program("date", $"echo >> {folder["seconds"]}; wc -l < {folder["seconds"]}");
        Array.ForEach(["sleep", "sync", "journalctl"], name => folder.Program(name, ":"));
    }

    [Fact]
    public async Task TakeOverKubelet_OwnUnit_KeepsItsFlagsAndSettingsAndCanRunTwice()
    {
        _node.Folder.Program("ss", "echo '\"kubelet\"'");

        await RunAsync("take-over-kubelet", "take-over-kubelet");
        await RunAsync("take-over-kubelet", "take-over-kubelet");

        Assert.Equal("right\n", (await RunAsync("take-over-kubelet", "kubelet")).Output);
        Assert.Equal(
            "KUBELET_KUBEADM_ARGS=\"--node-ip=10.0.0.11 --max-pods=200 --hostname-override=h1 --v=2\"\n",
            _node.Folder.Read(Flags)
        );
        Assert.EndsWith(
            "\n[Unit]\nRequiresMountsFor=/data\n[Service]\nExecStartPre=/opt/kubelet-pre-start.sh\n",
            _node.Folder.Read(Units + "kubelet.service.d/05-found.conf"),
            StringComparison.Ordinal
        );
        Assert.Equal("program", _node.Folder.Read("usr/bin/kubelet"));
    }

    [Fact]
    public async Task TakeOverKubelet_DoesNotConnect_RollsBack()
    {
        _node.Folder.Program("ss", ":");

        var result = await RunAsync("take-over-kubelet", "take-over-kubelet");

        Assert.Contains("runs as before again", result.Error, StringComparison.Ordinal);
        Assert.Equal((Unit, "KUBELET_KUBEADM_ARGS=\"--v=2\"\n"), (_node.Folder.Read(Units + "kubelet.service"), _node.Folder.Read(Flags)));
        Assert.Equal("    server: https://10.0.0.11:6443\n", _node.Folder.Read("etc/kubernetes/kubelet.conf"));
        Assert.Empty(Directory.GetFiles(_node.Folder[Units + "kubelet.service.d"]));
    }

    [Fact]
    public async Task RecordNode_Master_CopiesNoFileAndKeepsOnlyTheOwners()
    {
        string[] files = ["pki/ca.crt", "pki/ca.key", "admin.conf", "manifests/etcd.yaml", "audit.yaml", "../cni/net.d/10-calico.conflist"];
        Array.ForEach(files, file => _node.Folder.Write($"etc/kubernetes/{file}", "secret"));

        await RunAsync("record-node", "record-node");

        var record = Directory.GetFiles(_node.Folder["var/lib/clusterpanel/before"], "*", SearchOption.AllDirectories);
        Assert.DoesNotContain(record, file => File.ReadAllText(file).Contains("secret", StringComparison.Ordinal));
        var kept = _node.Folder.Read("var/lib/clusterpanel/before/trees").Split('\n').Where(File.Exists).Select(_node.Globalize);
        Assert.Equal(["/etc/kubernetes/audit.yaml"], kept.Where(f => f.StartsWith("/etc/", StringComparison.Ordinal)));
    }

    [Theory]
    [InlineData("[main]\ngpgcheck=1\n", "[main]\nexclude= kubelet\ngpgcheck=1\n")]
    [InlineData("[main]\nexclude=kernel*\n", "[main]\nexclude=kernel* kubelet\n")]
    public async Task HoldSystemPackages_Dnf_ExcludesThemUntilTheyAreRemoved(string before, string held)
    {
        _node.Folder.Write("etc/dnf/dnf.conf", before);
        _node.Folder.Write("var/lib/clusterpanel/before/found", "");
        _node.Folder.Program("dpkg", "exit 1");
        _node.Folder.Program(
            "rpm",
            $"case $* in -e*) echo \"$2\" > {_node.Folder["erased"]} ;; */kubelet) printf kubelet ;; *) exit 1 ;; esac"
        );

        await RunAsync("hold-system-packages", "hold");

        Assert.Equal(("right\n", held), ((await RunAsync("hold-system-packages", "held")).Output, _node.Folder.Read("etc/dnf/dnf.conf")));
        await _node.RunAsync("set -eu; before=/var/lib/clusterpanel/before\n" + ShellScript.Text("remove-system-packages"));
        Assert.Equal(("kubelet\n", before), (_node.Folder.Read("erased"), _node.Folder.Read("etc/dnf/dnf.conf")));
    }

    [Fact]
    public void Lacking_ImagesOfAMaster_AreThoseThatAHostNeedsAndDoesNotHave() =>
        Assert.Equal(
            ["docker.io/calico/node:v3", "quay.io/cilium/cilium@sha256:ab", "own.example/pause:3.9"],
            CopyImages.Lacking(
                needed: ["calico/node:v3", "calico/cni:v3", "quay.io/cilium/cilium:v1@sha256:ab", "absent:1"],
                onMaster:
                [
                    "docker.io/calico/node:v3",
                    "docker.io/calico/cni:v3",
                    "quay.io/cilium/cilium@sha256:ab",
                    "own.example/pause:3.9",
                    "shop:1",
                ],
                onHost: ["calico/cni:v3"]
            )
        );

    public void Dispose() => _node.Dispose();

    private Task<ToolResult> RunAsync(string step, string key) => _node.RunPlannedAsync(step, "h1", key);
}
