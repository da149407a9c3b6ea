using ClusterPanel.Core.Engine;

namespace ClusterPanel.Core.Tests.Engine;

public sealed class DeploymentKindTests
{
    [Theory]
    [InlineData(DeploymentKind.AddNodes, "Add nodes to blue")]
    [InlineData(DeploymentKind.RemoveNodes, "Remove nodes from blue")]
    [InlineData(DeploymentKind.RepairNodes, "Repair nodes of blue")]
    [InlineData(DeploymentKind.ResetCluster, "Reset cluster blue")]
    public void Text_WithACluster_NamesIt(DeploymentKind kind, string text) => Assert.Equal(text, kind.Text("blue"));

    [Fact]
    public void Text_EveryKind_IsUnique() =>
        Assert.Distinct(
            Enum.GetValues<DeploymentKind>().Select(k => k.Text()).Concat(Enum.GetValues<DeploymentKind>().Select(k => k.Text("blue")))
        );

    // A new kind that nobody has listed would count as one that only reads.
    [Fact]
    public void SupersedesStopped_EveryKindThatChangesNodes_IsTrue() =>
        Assert.Equal(
            [
                DeploymentKind.BackUp,
                DeploymentKind.SpreadDns,
                DeploymentKind.SwitchOffFloatingIps,
                DeploymentKind.TestCluster,
                DeploymentKind.RevokeAdminKubeconfig,
                DeploymentKind.RestrictFirewalls,
            ],
            Enum.GetValues<DeploymentKind>().Where(k => !k.SupersedesStopped())
        );
}
