using ClusterPanel.Core.Pki;

namespace ClusterPanel.Core.Engine;

/// <summary>The cluster's admin kubeconfig, which the panel stores encrypted.</summary>
public sealed class ClusterKubeconfig(IClusterStore store, Guid clusterId, CancellationToken cancellationToken)
{
    /// <summary>The stored kubeconfig, or null if there is none or it cannot be decrypted.</summary>
    public async Task<AdminKubeconfig?> OpenAsync()
    {
        try
        {
            return await store.OpenKubeconfigAsync(clusterId, cancellationToken);
        }
        catch (ConflictException)
        {
            return null;
        }
    }

    /// <summary>The group of the last revocation of the administrator's kubeconfig, or null if there was none.</summary>
    public async Task<string?> FindGroupAsync() => AdminGroup.Newest((await OpenAsync())?.Group);

    /// <summary>Replaces the stored kubeconfig.</summary>
    public Task SaveAsync(AdminKubeconfig kubeconfig) => store.SaveKubeconfigAsync(clusterId, kubeconfig, cancellationToken);

    /// <summary>Deletes the stored kubeconfig, because the cluster will get another CA.</summary>
    public Task DropAsync() => store.DropKubeconfigAsync(clusterId, cancellationToken);
}
