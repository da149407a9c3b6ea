using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Tests.Shell;

namespace ClusterPanel.Core.Tests.Steps;

/// <summary>What shortens the outages while kubeadm replaces static pods.</summary>
public sealed class HurryShellTests : IDisposable
{
    private readonly Sandbox _box = new();

    public void Dispose() => _box.Dispose();

    // Each word is half a second, and names the ports that listen.
    [Theory]
    [InlineData("2379,6443 2379,6443 2379,6443", "")]
    [InlineData("2379,6443 6443 2379,6443", "sport = :2379\ndst 10.0.0.11:6443\n")]
    [InlineData("2379,6443 2379 2379 2379 2379 2379 2379 2379,6443 2379", "")]
    [InlineData("2379,6443 2379 2379 2379 2379 2379 2379 2379 2379,6443", "sport = :6443\n")]
    [InlineData("12345,6443 12345,6443", "")]
    public async Task Hurry_PortsOverTime_ClosesOnlyConnectionsThatLeadNowhere(string moments, string closed) =>
        Assert.Equal(closed, await RunAsync(moments, ""));

    [Theory]
    [InlineData("2379", "v1.34.3 Pending", "restart kubelet\n")]
    [InlineData("2379", "v1.33.4 Running", "restart kubelet\n")]
    [InlineData("2379", "v1.34.3 Running", "")]
    [InlineData("2379,6443", "v1.33.4 Running", "")]
    public async Task Hurry_NewApiServerIsNotReported_RestartsKubeletOnce(string outage, string pod, string restarts) =>
        Assert.Equal(restarts, await RunAsync(string.Join(' ', ["2379,6443", outage, .. Enumerable.Repeat("2379,6443", 20)]), pod));

    private async Task<string> RunAsync(string moments, string pod)
    {
        _box.Folder.Program("kubectl", $"echo 'registry.k8s.io/kube-apiserver:{pod}'\n");
        _box.Folder.Program("systemctl", "echo \"$*\"\n");
        _box.Folder.Write("moments", moments.Replace(' ', '\n') + "\n");
        _box.Folder.Program("sleep", "sed -i 1d moments; [ -s moments ]\n");
        _box.Folder.Program("ss", """if [ "$1" = -K ]; then echo "$5"; else sed -n "1s/.*${2#*:}.*/LISTEN/p" moments; fi""");
        var function = ShellScript.Text(
            "hurry-function",
            ("PORT", 6443),
            ("ADDRESS", "10.0.0.11"),
            ("KUBECTL", "kubectl"),
            ("VERSION", "v1.34.3"),
            ("NODE", "h1")
        );

        var result = await _box.RunAsync($"set -eu\n{function}\nresponds() {{ :; }}\nhurry; wait");

        Assert.Equal("", result.Error);
        return result.Output;
    }
}
