using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Kubernetes;

namespace ClusterPanel.Core.Tests.Changes;

public sealed class NamedHostsTests
{
    // m3 left, and another machine, m3-new, took over its node's name and address.
    private static readonly ClusterMember Left = new(Guid.NewGuid(), "m3", "10.0.0.13", "m3", NodeRole.ControlPlane);
    private static readonly ClusterMember Taker = new(Guid.NewGuid(), "m3-new", "10.0.0.13", "m3", NodeRole.ControlPlane);
    private static readonly Cluster Cluster = new()
    {
        Name = "prod",
        Spec = new ClusterSpec
        {
            Name = "prod",
            PackageId = Guid.Empty,
            Version = KubernetesVersion.Parse("v1.20.2"),
            Members = [Taker],
            NotCleaned = [Left],
            CniManifest = "cni.yaml",
        },
    };

    [Theory]
    [InlineData("m3")]
    [InlineData("m3-new")]
    [InlineData("10.0.0.13")]
    public void Members_TwoHostsWithOneNodeName_FindsTheMember(string name) =>
        Assert.Equal([Taker.HostId], NamedHosts.Members([name], Cluster, "hosts"));

    [Theory]
    [InlineData("m3", true)]
    [InlineData("m3-new", false)]
    public void All_TwoHostsWithOneNodeName_PrefersTheHostsOwnName(string name, bool left) =>
        Assert.Equal([(left ? Left : Taker).HostId], NamedHosts.All([name], Cluster, "leaveOut"));

    [Theory]
    [InlineData("m3")]
    [InlineData("10.0.0.13")]
    public void Left_TwoHostsWithOneNodeName_FindsTheOneThatLeft(string name) =>
        Assert.Equal([Left.HostId], NamedHosts.Left([name], Cluster, "hosts"));

    [Fact]
    public void Left_Member_IsRefusedWithTheField()
    {
        var e = Assert.Throws<InvalidInputException>(() => NamedHosts.Left(["m3-new"], Cluster, "hosts"));

        Assert.Equal(
            [("hosts", "\"m3-new\" is not a host that left cluster prod without being cleaned.")],
            e.Errors.Select(f => (f.Field, f.Message))
        );
    }
}
