using ClusterPanel.Core.PodNetworks;

namespace ClusterPanel.Core.Tests.PodNetworks;

public sealed class CalicoTokenTests
{
    private const string Manifest = Manifests.NewCalico + "        - name: cni-net-dir\n          hostPath: {path: /etc/cni/net.d}\n";

    [Fact]
    public void Fit_CalicoDoesNotRenewItsToken_GetsVariableAndMount()
    {
        var text = Manifests.Patch(Manifest, new PodNetworkManifest(Manifest).Fit(Manifests.Spec()));

        Assert.Contains("\n            - name: CALICO_MANAGE_CNI\n              value: \"true\"\n", text);
        Assert.Contains("\n            - {name: cni-net-dir, mountPath: /host/etc/cni/net.d}\n            - name: policysync\n", text);
    }

    [Theory]
    [InlineData("mountPath: /var/run/nodeagent", "mountPath: /host/etc/cni/net.d")]
    [InlineData("CALICO_DISABLE_FILE_LOGGING", "CALICO_MANAGE_CNI")]
    [InlineData("v3.19.1", "v3.8.2")]
    [InlineData("cni-net-dir", "other")]
    public void Fit_ManifestDecidesItselfOrCannotRenew_GetsNoMount(string text, string other) =>
        Assert.DoesNotContain(
            "cni-net-dir",
            new PodNetworkManifest(Manifest.Replace(text, other, StringComparison.Ordinal)).Fit(Manifests.Spec())
        );

    [Theory]
    [InlineData("v1.20.2", Manifests.OldCalico, false)]
    [InlineData("v1.21.0", Manifests.OldCalico, true)]
    [InlineData("v1.21.0", Manifest, false)]
    public void Warnings_CalicoIsTooOldToRenew_SayThatTheTokenExpires(string version, string text, bool warns)
    {
        var spec = Samples.Spec(version);
        var package = Samples.Package(version).Manifest with { CniTexts = new Dictionary<string, string> { [spec.CniManifest] = text } };

        Assert.Equal(warns, PodNetworkRules.Warnings(spec, package).Contains(PodNetworkMessages.TokenExpires));
    }
}
