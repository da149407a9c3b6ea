using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;

namespace ClusterPanel.Infrastructure.Clusters;

/// <summary>The clusters to watch. It loads only those that have changed, because parsing a hundred specs is not cheap.</summary>
internal sealed class ClusterCatalog(IClusterStore clusters, IDeploymentStore deployments)
{
    private Dictionary<Guid, Cluster> _all = [];

    /// <summary>Each cluster with a text that changes when one of its deployments begins, pauses or ends.</summary>
    public IReadOnlyList<(Cluster Cluster, string Activity)> Watched { get; private set; } = [];

    /// <summary>True if the panel reads the cluster's hosts. After a reset, it still reads those that it could not clean.</summary>
    public static bool IsWatched(Cluster cluster) => !cluster.IsIncomplete && !cluster.IsGone;

    public async Task RefreshAsync(CancellationToken cancellationToken)
    {
        Dictionary<Guid, Cluster> all = [];
        foreach (var (id, version) in await clusters.ListVersionsAsync(cancellationToken))
        {
            if (
                (
                    _all.TryGetValue(id, out var known) && known.Version == version
                        ? known
                        : await clusters.FindAsync(id, cancellationToken)
                ) is
                { } found
            )
            {
                all[id] = found;
            }
        }

        _all = all;
        var continuing = (await deployments.ListContinuingAsync(cancellationToken)).ToLookup(
            d => d.ClusterId,
            d => $"{d.Id} {d.IsFinished}"
        );
        Watched = [.. all.Values.Where(IsWatched).Select(c => (c, string.Concat(continuing[c.Id])))];
    }
}
