using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Monitoring;

namespace ClusterPanel.Core.Changes;

/// <summary>Takes the rights from personal kubeconfigs that have ended.</summary>
public sealed class KubeconfigBindings(IKubeconfigStore store, IClusterStore clusters, IClusterApi api)
{
    /// <summary>Deletes the bindings of these kubeconfigs of a cluster. If it does not respond, they stay pending.</summary>
    public async Task DeleteAsync(Guid clusterId, IReadOnlyList<Guid> ids, CancellationToken cancellationToken)
    {
        try
        {
            if (await clusters.FindAsync(clusterId, cancellationToken) is { Status: not ClusterStatus.Removed } cluster)
            {
                await api.UnbindAsync(cluster, ids, cancellationToken);
            }
        }
        catch (HostException)
        {
            // The cluster's health says why.
            return;
        }

        await store.MarkUnboundAsync(ids, cancellationToken);
    }
}
