using ClusterPanel.Infrastructure.Packages;

namespace ClusterPanel.Infrastructure.Tests.Packages;

public sealed class PackageLayoutTests
{
    [Theory]
    [InlineData("conf/kubelet.service", true)]
    [InlineData("conf/kubelet.service.d/containerd.conf", true)]
    [InlineData("conf/kubeadm-flags.env", true)]
    [InlineData("conf/docker.service", false)]
    [InlineData("conf/kubelet.service.d/README.md", false)]
    public void IsKubeletUnit_EachFile_IsTrueForKubeletsArguments(string file, bool expected) =>
        Assert.Equal(expected, PackageLayout.IsKubeletUnit(file));
}
