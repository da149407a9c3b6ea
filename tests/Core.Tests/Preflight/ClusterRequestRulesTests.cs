using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Preflight;

namespace ClusterPanel.Core.Tests.Preflight;

public sealed class ClusterRequestRulesTests
{
    // What the panel computes for hosts on InfiniBand.
    private const int LargeMtu = 65500;

    [Fact]
    public void Check_MtuThatUsersCannotEnter_StopsOnlyANewCluster()
    {
        var creating = new ClusterRequest
        {
            Name = "blue",
            Settings = new() { PodMtu = LargeMtu },
        };
        var joining = new ClusterRequest(Samples.Spec() with { PodMtu = LargeMtu });

        Assert.Equal("podMtu", Assert.Single(ClusterRequestRules.Check(creating)).Field);
        Assert.Empty(ClusterRequestRules.Check(joining));
    }
}
