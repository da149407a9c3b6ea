using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Pki;

namespace ClusterPanel.Core.Changes;

/// <summary>Takes the rights from personal kubeconfigs that have ended.</summary>
public sealed class KubeconfigBindings(IKubeconfigStore store, IClusterStore clusters, IClusterRights rights)
{
    /// <summary>Deletes the bindings of these kubeconfigs of a cluster. If it does not respond, they stay pending.</summary>
    public async Task DeleteAsync(Guid clusterId, IReadOnlyList<PersonalKubeconfig> ended, CancellationToken cancellationToken)
    {
        try
        {
            if (await clusters.FindAsync(clusterId, cancellationToken) is { Status: not ClusterStatus.Removed } cluster)
            {
                await rights.UnbindAsync(cluster, ended, cancellationToken);
            }
        }
        catch (HostException)
        {
            // The cluster's health says why.
            return;
        }

        await store.MarkUnboundAsync([.. ended.Select(k => k.Id)], cancellationToken);
    }
}
