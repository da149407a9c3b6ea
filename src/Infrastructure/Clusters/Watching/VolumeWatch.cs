using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Monitoring;

namespace ClusterPanel.Infrastructure.Clusters;

/// <summary>Looks for claims whose node has left. Volumes can be many, so it lists them only if the answer can differ.</summary>
internal sealed class VolumeWatch(IClusterApi api)
{
    // A volume can also be made for a node that does not exist.
    private static readonly TimeSpan Interval = TimeSpan.FromMinutes(30);

    // A list that fails can take a minute each time.
    private static readonly TimeSpan AfterFailure = TimeSpan.FromMinutes(2);

    private (int Version, string Nodes) _readFor;
    private DateTimeOffset _next;
    private IReadOnlyList<NodeVolume> _stranded = [];

    /// <summary>The volumes of such claims. If the cluster does not tell, those of the previous reading.</summary>
    public async Task<IReadOnlyList<NodeVolume>> ReadAsync(Cluster cluster, ClusterState state, CancellationToken cancellationToken)
    {
        var now = (cluster.Version, string.Join(' ', state.Nodes.Select(n => n.Name)));
        if (now == _readFor && state.ReadAt < _next)
        {
            return _stranded;
        }

        _readFor = now;
        try
        {
            _stranded = [.. (await api.ReadVolumesAsync(cluster, cancellationToken)).Where(v => v is { LacksNode: true, Claim: not null })];
            _next = _stranded.Count > 0 ? state.ReadAt : state.ReadAt + Interval;
        }
        catch (HostException)
        {
            _next = state.ReadAt + AfterFailure;
        }

        return _stranded;
    }
}
