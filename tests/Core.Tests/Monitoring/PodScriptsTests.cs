using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.Core.Runtime;
using ClusterPanel.Core.Tests.Shell;

namespace ClusterPanel.Core.Tests.Monitoring;

public sealed class PodScriptsTests : IDisposable
{
    private readonly Sandbox _box = new();

    public void Dispose() => _box.Dispose();

    [Fact]
    public async Task Probes_PodsAndKubeletsAreLost_NameTunnelsAndErrors()
    {
        _box.Folder.Write("etc/kubernetes/manifests/kube-apiserver.yaml", "    - --advertise-address=127.0.0.1\n");
        _box.Folder.Write("etc/resolv.conf", "nameserver 127.0.1.1\n");
        _box.Folder.Program("bash", "exit 1");
        _box.Folder.Program("ss", "echo 'tcp LISTEN 0 8 0.0.0.0:179 0.0.0.0:*'");
        _box.Folder.Program(
            "ip",
            "echo '4: flannel.1: link/ether vxlan id 1 srcport 0 0 dstport 4789 ttl auto'; echo '5: tunl0: link/ipip'"
        );
        _box.Folder.Program(
            "curl",
            """case $* in */h4/*) echo '{"message": "no \"route\"", "code": 500} 500' ;; */h5/*) echo 000; exit 28 ;; *) echo 404 ;; esac"""
        );
        var (spec, master) = (Samples.Spec(), Samples.Member(1, NodeRole.ControlPlane));
        ClusterWork work = new(default, new Dictionary<string, LeaderLease>(), [], null) { Dns = new([("h2", "127.0.0.2")]) };

        var result = await _box.RunAsync(PodProbes.Script(spec, master, ClusterView.Nothing with { Work = work }) + "\nwait");

        var seen = PodProbes.Parse(spec, master, HostAnswer.Lines(_box.Globalize(result.Output)));
        Assert.Equal([("127.0.0.2", false)], seen.Pods);
        Assert.Equal(["179/tcp", "4789/udp", "IP-in-IP"], seen.Ports);
        Assert.Equal([("h4", "no \"route\""), ("h5", "")], seen.LostKubelets.Order());
        Assert.Equal(("/etc/resolv.conf", "127.0.1.1"), seen.LoopbackResolver);
    }

    [Theory]
    [InlineData(0, "pods/10.0.0.2")]
    [InlineData(1, "")]
    public async Task FreeAddresses_SomeHaveASandboxOrAnotherOwner_FreesOnlyTheOthers(int runtimeCode, string freed)
    {
        _box.Folder.Write("etc/cni/net.d/10-pods.conflist", """{"name": "pods"}""");
        _box.Folder.Write("etc/cni/net.d/87-podman.conflist", """{"name": "podman"}""");
        _box.Folder.Program("ctr", $"echo {new string('1', 64)}; exit {runtimeCode}");
        string[] leases = ["pods/10.0.0.1", "pods/10.0.0.2", "podman/10.0.0.3", "pods/10.0.0.4"];
        var files = Array.ConvertAll(leases, l => _box.Folder.Write($"var/lib/cni/networks/{l}", new string(l[^1], 64) + "\r\neth0"));
        Array.ForEach(files[..^1], f => File.SetLastWriteTimeUtc(f, DateTime.UnixEpoch));

        await _box.RunAsync("set -eu\n" + ShellScript.Text("free-pod-addresses"));

        Assert.Equal(freed, string.Concat(leases.Where((_, i) => !File.Exists(files[i]))));
    }

    [Theory]
    [InlineData("k8s.io/pause:3.8", "pause k8s.io/pause:3.8")]
    [InlineData("k8s.io/pause:3.10", "")]
    [InlineData("own/sandbox:1", "")]
    public async Task Containerd_SandboxImage_MustBeOnTheNode(string image, string expected)
    {
        var file = _box.Folder.Write("etc/containerd/config.toml", $"SystemdCgroup = true\nsandbox_image = \"{image}\"\n");
        _box.Folder.Program("containerd", $"cat {file}");
        _box.Folder.Program("systemctl", ":");
        _box.Folder.Program("ctr", "echo k8s.io/pause:3.10; echo docker.io/own/sandbox:1");
        _box.Folder.Write("etc/kubernetes/kubelet.conf", "");
        _box.Folder.Write("run/containerd/containerd.sock", "");
        var spec = Samples.Spec(Samples.NewVersion);

        var result = await _box.RunAsync(ContainerRuntimes.Of(spec).Health(spec).Replace("! -S", "! -e", StringComparison.Ordinal));

        Assert.Equal(expected, result.Output.Trim());
    }
}
