using ClusterPanel.Core.Access;

namespace ClusterPanel.Core.ClusterFiles;

/// <summary>Stores applies until their cluster is removed from the panel.</summary>
public interface IApplyStore
{
    /// <summary>The applies that are <see cref="Apply.IsOpen">open</see>.</summary>
    Task<IReadOnlyList<Apply>> ListOpenAsync(CancellationToken cancellationToken);

    /// <summary>The one with this ID, or null.</summary>
    Task<Apply?> FindAsync(Guid id, CancellationToken cancellationToken);

    /// <summary>The decrypted request of an open one, or null.</summary>
    Task<ApplyRequest?> OpenRequestAsync(Guid id, CancellationToken cancellationToken);

    /// <summary>Adds one.</summary>
    Task AddAsync(Apply apply, ApplyRequest request, AuditEntry entry, CancellationToken cancellationToken);

    /// <summary>Replaces one, notifies if it now awaits approval, and deletes its request if it has ended.</summary>
    /// <returns>The stored one. Null if somebody else has changed it since it was read.</returns>
    Task<Apply?> TryUpdateAsync(Apply apply, AuditEntry? entry, CancellationToken cancellationToken);
}
