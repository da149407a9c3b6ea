using ClusterPanel.Core.Steps;
using ClusterPanel.Core.Tests.Shell;

namespace ClusterPanel.Core.Tests.Backups;

public sealed class RenewPodAddressesTests : IDisposable
{
    private static readonly DateTimeOffset TakenAt = new(2026, 1, 1, 0, 0, 0, TimeSpan.Zero);

    private readonly Sandbox _box = new();

    public void Dispose() => _box.Dispose();

    [Theory]
    [InlineData("calico-ipam", "", "results", "ctr -n k8s.io tasks kill -s SIGKILL later\n")]
    [InlineData("calico-ipam", "--network-plugin=cni", "cache/results", "docker kill later\n")]
    [InlineData("host-local", "", "results", "")]
    public async Task Renew_SandboxesOfEachAge_EndsThoseThatCalicoHasForgotten(string ipam, string flags, string folder, string calls)
    {
        _box.Folder.Write("etc/cni/net.d/10-network.conflist", $"\"type\": \"{ipam}\"");
        _box.Folder.Write("var/lib/kubelet/kubeadm-flags.env", flags);
        _box.Folder.Write("calls", "");
        Result("k8s-pod-network-earlier-eth0", -1);
        Result("k8s-pod-network-gone-eth0", 1);
        Result("cni-loopback-later-lo", 1);
        var later = Result("k8s-pod-network-later-eth0", 1);
        foreach (var program in (string[])["ctr", "docker"])
        {
            _box.Folder.Program(program, $"case $* in *gone) exit 1 ;; esac\necho \"{program} $*\" >> calls\n");
        }

        // kubelet releases the address while the script waits.
        _box.Folder.Program("sleep", $"rm {later}\n");
        var script = new RenewPodAddresses().Commands(Samples.Input(), Samples.Spec().Members[0], new(TakenAt)).Single().Script;

        var result = await _box.RunAsync($"set -eu\n{script}");

        Assert.Equal((0, calls, calls == ""), (result.ExitCode, _box.Folder.Read("calls"), File.Exists(later)));

        string Result(string name, int hours)
        {
            var file = _box.Folder.Write($"var/lib/cni/{folder}/{name}", "{}");
            File.SetLastWriteTimeUtc(file, TakenAt.AddHours(hours).UtcDateTime);
            return file;
        }
    }
}
