using ClusterPanel.Core.Checks;
using ClusterPanel.Core.Kubernetes;

namespace ClusterPanel.Core.Tests.Checks;

public sealed class KubeletFlagsTests
{
    [Theory]
    [InlineData("v1.34.9", "--pod-infra-container-image=k8s.gcr.io/pause:3.2", "")]
    [InlineData("v1.35.0", "--pod-infra-container-image=k8s.gcr.io/pause:3.2 --node-ip=10.0.0.1", "--pod-infra-container-image")]
    [InlineData("v1.27.0", "--container-runtime=remote --container-runtime-endpoint=unix:///x", "--container-runtime")]
    [InlineData("v1.25.0", "--logtostderr=true --log-dir=/var/log", "")]
    [InlineData("v1.26.0", "--logtostderr=true --log-dir=/var/log --v=2", "--logtostderr, --log-dir")]
    [InlineData("v1.36.4", "--containerd=/run/x --storage_driver_user=root", "")]
    [InlineData(
        "v1.37.0",
        "--containerd=/run/x --storage_driver_user=root --housekeeping-interval=9s",
        "--containerd, --storage-driver-user"
    )]
    [InlineData("v1.25.0", "--feature-gates=DynamicKubeletConfig=true", "")]
    [InlineData("v1.26.0", "--feature-gates=NodeSwap=true,DynamicKubeletConfig=false", "--feature-gates=DynamicKubeletConfig")]
    [InlineData("v1.38.0", "--feature-gates \"KubeletTracing=true\" --v=2", "--feature-gates=KubeletTracing")]
    [InlineData("v1.99.0", "--network-plugin=cni", "--network-plugin")]
    public void Removed_EachVersion_NamesWhatItsKubeletRejects(string version, string arguments, string expected)
    {
        var unit = $"[Service]\n# --allow-privileged\nEnvironment='ARGS={arguments}'\nExecStart=/usr/bin/kubelet $ARGS {arguments}\n";

        Assert.Equal(expected, string.Join(", ", KubeletFlags.Removed(unit, KubernetesVersion.Parse(version))));
    }
}
