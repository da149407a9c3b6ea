using ClusterPanel.Core.Monitoring;
using ClusterPanel.Infrastructure.Clusters;

namespace ClusterPanel.Infrastructure.Tests.Clusters;

public sealed class VolumeWatchTests : IDisposable
{
    private static readonly NodeVolume Lost = new("pv", "shop/db", "m2", "/opt/pv") { LacksNode = true };

    private readonly ClusterApiBench _bench = new();
    private readonly FakeClusterApi _api = new();
    private readonly VolumeWatch _watch;

    public VolumeWatchTests() => _watch = new(_api);

    public void Dispose() => _bench.Dispose();

    [Fact]
    public async Task Read_NodeLeavesAndItsClaimIsDeleted_ListsVolumesOnlyWhileTheAnswerCanDiffer()
    {
        await ReadAsync();
        Assert.Empty(await ReadAsync());
        Assert.Equal(1, _api.VolumeReads);

        _api.Gone.Add(_bench.Cluster.Spec.Members[1].NodeName);
        _api.Placement = _api.Placement! with { NodeVolumes = [Lost, Lost with { Claim = null }, Lost with { LacksNode = false }] };
        Assert.Equal([Lost], await ReadAsync());

        _api.Placement = _api.Placement with { NodeVolumes = [] };
        Assert.Empty(await ReadAsync());
        await ReadAsync();
        Assert.Equal(3, _api.VolumeReads);
    }

    [Fact]
    public async Task Read_ListFails_KeepsThePreviousAnswer()
    {
        _api.Placement = _api.Placement! with { NodeVolumes = [Lost] };
        await ReadAsync();

        _api.Placement = null;

        Assert.Equal([Lost], await ReadAsync());
    }

    private async Task<IReadOnlyList<NodeVolume>> ReadAsync()
    {
        var token = TestContext.Current.CancellationToken;
        return await _watch.ReadAsync(_bench.Cluster, await _api.ReadAsync(_bench.Cluster, token), token);
    }
}
