using ClusterPanel.Core.Access;
using ClusterPanel.Core.Pki;

namespace ClusterPanel.Core.Changes;

/// <summary>Stores grants. One transaction changes a grant, revokes the kubeconfigs that exceed it, and writes the audit entry.</summary>
public interface IGrantStore
{
    /// <summary>The grants of a cluster, by the names of their accounts.</summary>
    Task<IReadOnlyList<NamespaceGrant>> ListAsync(Guid clusterId, CancellationToken cancellationToken);

    /// <summary>Adds a grant, or replaces that of its account and cluster.</summary>
    Task SaveAsync(NamespaceGrant grant, AuditEntry entry, CancellationToken cancellationToken);

    /// <summary>Deletes a grant.</summary>
    Task DeleteAsync(Guid clusterId, string userId, AuditEntry entry, CancellationToken cancellationToken);
}
