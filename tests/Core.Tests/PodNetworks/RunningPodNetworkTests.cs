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
    [InlineData("v1.21.2", "image calico/node:v3.20.6\n", "PodNetwork.ImagesMissing")]
    public void Check_NetworkWouldFailLater_IsAWarning(string version, string output, string? fix)
    {
        var package = Samples.OtherPackage(version, m => m with { Images = ["docker.io/calico/node:v3.19.1"] });

        var found = PodChecks.CheckNetwork(
            new PlanInput(Samples.ClusterId, Samples.Spec(version), package),
            RunningPodNetwork.Parse(output)
        );

        Assert.Equal((false, fix), (found.Blocks, found.Fix?.Code));
    }

    [Theory]
    [InlineData("v1.37.0", "3.32.4", true)]
    [InlineData("v1.37.0", "3.33.1", false)]
    [InlineData("v1.38.0", "3.33.1", true)]
    public void Plans_PackagesCalicoIsNotTestedWithItsKubernetes_NameThePair(string version, string calico, bool warns)
    {
        var image = $"quay.io/calico/node:v{calico}";
        var spec = Samples.Spec(version);
        var texts = new Dictionary<string, string> { [spec.CniManifest] = $"image: {image}\n" };
        var package = Samples.OtherPackage(version, m => m with { Images = [image], CniTexts = texts });

        var ofCreation = PodNetworkRules.Warnings(spec, package.Manifest).Select(w => w.Code);
        var ofUpgrade = PodChecks.CheckNetwork(new(Samples.ClusterId, spec, package), new([image], KeepsFirstToken: false));

        Assert.Equal((warns, warns), (ofCreation.Contains("PodNetwork.PairUntested"), ofUpgrade.Fix is not null));
    }

    [Theory]
    [InlineData("v1.22.17", "calico/node:v3.8.2", "pod-network:calico", "apiextensions.k8s.io/v1beta1.*Calico 3.15 or later")]
    [InlineData("v1.25.3", "mirror.example/calico-node:v3.8.2", "pod-network:calico", "policy/v1beta1.*Calico 3.23 or later")]
    [InlineData("v1.22.17", "quay.io/coreos/flannel:v0.11.0-amd64", "pod-network:flannel", "Flannel 0.11 uses rbac")]
    [InlineData("v1.25.3", "rancher/mirrored-flannelcni-flannel:v0.17.0", "pod-network:flannel", "Flannel 0.18 or later")]
    [InlineData("v1.21.2", "calico/node:v3.8.2", null, "does not know whether .* 1.21")]
    [InlineData("v1.29.4", "calico/node:v3.26.5", null, "does not know")]
    [InlineData("v1.29.4", "quay.io/cilium/cilium:v1.15.0", null, "does not know")]
    [InlineData("v1.28.4", "calico/node:v3.26.5", null, "^$")]
    public void Check_OwnersNetwork_IsARiskIfItIsKnownToFailAndAWarningIfUnknown(string version, string image, string? risk, string fix)
    {
        var spec = Samples.Spec(version) with { CniManifest = ClusterSpec.OwnNetwork };

        var found = PodChecks.CheckNetwork(new(Samples.ClusterId, spec, Samples.Package(version)), new([image], KeepsFirstToken: false));

        Assert.Equal((risk is not null, risk), (found.Blocks, found.Risks.SingleOrDefault()?.Name));
        Assert.Matches(fix, found.Fix?.English ?? "");
        Assert.False(found.Accepting([risk ?? ""]).Blocks);
    }
}
