using ClusterPanel.Core.Checks;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Preflight;

namespace ClusterPanel.Core.Tests.Preflight;

public sealed class InterfacesCheckTests
{
    [Fact]
    public void Judge_InterfacesOfAnEarlierCluster_FailsWithACommandForEach()
    {
        var result = Judge("eth0 10.0.0.11/24", "kube-ipvs0 10.96.0.1/32", "kube-ipvs0 10.96.0.10/32", "tunl0 10.244.3.0/32");

        Assert.Equal((Verdict.Failed, "kube-ipvs0, tunl0"), (result.Verdict, result.Measured));
        Assert.Contains("ip link delete kube-ipvs0; ip address flush dev tunl0", result.Fix?.English, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("cni0", Verdict.Failed)]
    [InlineData("flannel.1", Verdict.Failed)]
    [InlineData("vxlan.calico", Verdict.Failed)]
    [InlineData("cni-podman0", Verdict.Ok)]
    [InlineData("docker0", Verdict.Ok)]
    [InlineData("tunl1", Verdict.Ok)]
    public void Judge_EachInterface_FailsOnlyIfItBelongsToACluster(string name, Verdict expected) =>
        Assert.Equal(expected, Judge($"{name} 10.244.0.1/24").Verdict);

    private static Finding Judge(params string[] addresses) =>
        new InterfacesCheck().Judge(
            new PreflightSubject(
                Samples.Host(1),
                Samples.Facts(1) with
                {
                    Addresses = addresses,
                },
                NodeRole.Worker,
                Samples.Package(),
                new ClusterRequest(),
                []
            )
        );
}
