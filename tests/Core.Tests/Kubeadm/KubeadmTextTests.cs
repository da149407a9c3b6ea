using ClusterPanel.Core.Kubeadm;

namespace ClusterPanel.Core.Tests.Kubeadm;

public sealed class KubeadmTextTests
{
    [Theory]
    [InlineData("v1.31.4", true, false)]
    [InlineData("v1.32.3", true, true)]
    [InlineData("v1.33.4", false, true)]
    [InlineData("v1.34.3", false, false)]
    public void Upgrade_KubeadmRefusesOldKernels_IgnoresThatCheck(string version, bool isFirst, bool ignores) =>
        Assert.Equal(ignores, KubeadmText.Upgrade(Samples.Spec(version), isFirst).Contains("SystemVerification", StringComparison.Ordinal));

    // "upgrade node" does not know the flag.
    [Theory]
    [InlineData("v1.38.0-rc.1", true, true)]
    [InlineData("v1.38.0-alpha.2", true, true)]
    [InlineData("v1.38.0-rc.1", false, false)]
    [InlineData("v1.38.0", true, false)]
    public void Upgrade_PreRelease_IsAllowed(string version, bool isFirst, bool allows) =>
        Assert.Equal(allows, KubeadmText.Upgrade(Samples.Spec(version), isFirst).Split(' ').Contains("--allow-experimental-upgrades"));
}
