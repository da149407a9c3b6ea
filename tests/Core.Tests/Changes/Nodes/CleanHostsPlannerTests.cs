using ClusterPanel.Core.Changes;

namespace ClusterPanel.Core.Tests.Changes;

public sealed class CleanHostsPlannerTests
{
    private readonly ClusterChangeBench _bench = new();

    // h5 has left. h4 is on the same list, but is a member again.
    public CleanHostsPlannerTests()
    {
        var spec = _bench.Cluster.Spec;
        _bench.Cluster.Spec = spec with { Members = [.. spec.Members.Take(4)], NotCleaned = [.. spec.Members.Skip(3)] };
    }

    [Fact]
    public async Task PreviewAsync_HostThatLeft_CleansOnlyIt()
    {
        var plan = await _bench.PlanAsync(new CleanHosts(Samples.ClusterId, [Samples.HostId(5)]));

        Assert.Equal(["h5"], plan.Stages.Where(s => s.Step == "clean-host").SelectMany(s => s.Hosts).Select(h => h.Member.HostName));
        Assert.Equal(["h4"], plan.Spec.NotCleaned.Select(m => m.HostName));
    }

    [Theory]
    [InlineData]
    [InlineData(4)]
    [InlineData(5, 1)]
    [InlineData(5, 6)]
    public async Task PreviewAsync_NoHostAMemberOrAStranger_IsRefused(params int[] hosts)
    {
        var change = new CleanHosts(Samples.ClusterId, [.. hosts.Select(Samples.HostId)]);

        var e = await Assert.ThrowsAsync<InvalidInputException>(() => _bench.PreviewAsync(change));

        Assert.Equal("hosts", Assert.Single(e.Errors).Field);
    }
}
