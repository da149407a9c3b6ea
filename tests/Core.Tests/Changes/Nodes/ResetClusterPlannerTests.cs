using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Clusters;

namespace ClusterPanel.Core.Tests.Changes;

public sealed class ResetClusterPlannerTests
{
    private readonly ClusterChangeBench _bench = new();

    [Fact]
    public async Task PreviewAsync_ResetWithoutAnyHost_NamesTheField()
    {
        var e = await Assert.ThrowsAsync<InvalidInputException>(() =>
            _bench.PreviewAsync(new ResetCluster(Samples.ClusterId, [.. _bench.Cluster.Spec.Members.Select(m => m.HostId)]))
        );

        Assert.Equal("leaveOut", Assert.Single(e.Errors).Field);
    }

    [Fact]
    public async Task PreviewAsync_CleanOfAMember_NamesTheField()
    {
        var e = await Assert.ThrowsAsync<InvalidInputException>(() =>
            _bench.PreviewAsync(new CleanHosts(Samples.ClusterId, [Samples.HostId(5)]))
        );

        Assert.Equal("hosts", Assert.Single(e.Errors).Field);
    }

    [Fact]
    public async Task PreviewAsync_CleanWhileTheResetIsIncomplete_SaysToResumeIt()
    {
        var left = _bench.Cluster.Spec.Members[4];
        _bench.Cluster.Spec = _bench.Cluster.Spec with { Members = [.. _bench.Cluster.Spec.Members.Take(4)], NotCleaned = [left] };
        _bench.Cluster.Status = ClusterStatus.Resetting;

        var e = await Assert.ThrowsAsync<ConflictException>(() => _bench.PreviewAsync(new CleanHosts(Samples.ClusterId, [left.HostId])));

        Assert.Equal("The reset of cluster blue is incomplete. Resume it first.", e.Message);
    }
}
