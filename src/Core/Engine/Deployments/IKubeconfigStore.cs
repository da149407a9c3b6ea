using ClusterPanel.Core.Access;
using ClusterPanel.Core.Pki;

namespace ClusterPanel.Core.Engine;

/// <summary>Stores the records of personal kubeconfigs. The store of accounts revokes those of an account that loses its rights.</summary>
public interface IKubeconfigStore
{
    /// <summary>The kubeconfigs of a cluster, newest first.</summary>
    Task<IReadOnlyList<PersonalKubeconfig>> ListAsync(Guid clusterId, CancellationToken cancellationToken);

    /// <summary>The kubeconfigs of all clusters that are revoked or have expired.</summary>
    Task<IReadOnlyList<PersonalKubeconfig>> ListEndedAsync(CancellationToken cancellationToken);

    /// <summary>Adds one.</summary>
    Task AddAsync(PersonalKubeconfig kubeconfig, AuditEntry entry, CancellationToken cancellationToken);

    /// <summary>Marks one as revoked, unless it already is.</summary>
    Task RevokeAsync(Guid id, AuditEntry entry, CancellationToken cancellationToken);

    /// <summary>Records that these have no binding. Forgets those of them that have expired.</summary>
    Task MarkUnboundAsync(IReadOnlyList<Guid> ids, CancellationToken cancellationToken);
}
