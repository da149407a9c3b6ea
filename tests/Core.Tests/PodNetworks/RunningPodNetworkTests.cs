using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.PodNetworks;
using ClusterPanel.Core.Tests.Shell;
using ClusterPanel.Core.Upgrades;

namespace ClusterPanel.Core.Tests.PodNetworks;

public sealed class RunningPodNetworkTests
{
    [Theory]
    [InlineData("/lib/modules", true)]
    [InlineData("/host/etc/cni/net.d /lib/modules", false)]
    public async Task Script_SeveralDaemonSets_ReadsThoseOfThePodNetwork(string mounts, bool keepsToken)
    {
        using var box = new Sandbox();
        var sets = $"""
            calico-node|/lib/modules /etc/cni/net.d|calico/cni:v3 calico/cni:v3 calico/node:v3|{mounts}|5
            kube-flannel-ds-s390x|/etc/cni/net.d| flannel:s390x||0
            kube-proxy|/lib/modules| kube-proxy:v1.20.2|/lib/modules|5
            """;
        box.Folder.Program("kubectl", $"echo '{sets}'\n");

        var network = RunningPodNetwork.Parse((await box.RunAsync(RunningPodNetwork.Script)).Output);

        Assert.Equal(["calico/cni:v3", "calico/node:v3"], network.Images);
        Assert.Equal(keepsToken, network.KeepsFirstToken);
    }

    [Theory]
    [InlineData("v1.20.7", "image calico/node:v3.19.1\ntoken copied\n", null)]
    [InlineData("v1.21.2", "image calico/node:v3.19.1\ntoken copied\n", "PodNetwork.TokenExpires")]
    [InlineData("v1.21.2", "image calico/node:v3.8.2\n", "PodNetwork.ImagesMissing")]
    public void Check_NetworkWouldFailLater_IsAWarning(string version, string output, string? fix)
    {
        var package = Samples.OtherPackage(version, m => m with { Images = ["docker.io/calico/node:v3.19.1"] });

        var found = PodChecks.OfNetwork(new PlanInput(Samples.ClusterId, Samples.Spec(version), package), RunningPodNetwork.Parse(output));

        Assert.Equal((false, fix), (found.Blocks, found.Fix?.Code));
    }
}
