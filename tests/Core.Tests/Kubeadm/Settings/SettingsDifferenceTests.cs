using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Kubeadm;

namespace ClusterPanel.Core.Tests.Kubeadm;

public sealed class SettingsDifferenceTests
{
    [Fact]
    public void Of_SomeSettingsChange_ShowsOnlyThoseAndNoContent()
    {
        var before = new ClusterSettings
        {
            WithoutCoreDns = true,
            EncryptsSecrets = true,
            KubeadmConfiguration = "kind: A\nmaxPods: 1\n",
        };
        var after = before with
        {
            WithoutCoreDns = false,
            Files = [new("/etc/key", new("ab") { Content = [1, 2] })],
            KubeadmConfiguration = "kind: A\nmaxPods: 2\n",
        };

        Assert.Equal(
            "-withoutCoreDns: true\n+files:\n+- path: /etc/key\n+  content:\n+    id: ab\n kind: A\n-maxPods: 1\n+maxPods: 2\n",
            SettingsDifference.Of(before, after)
        );
    }
}
