using ClusterPanel.Core.Access;

namespace ClusterPanel.Core.Hosts;

/// <summary>Stores the inventory.</summary>
public interface IHostStore
{
    /// <summary>All hosts, sorted by name.</summary>
    Task<IReadOnlyList<Host>> ListAsync(CancellationToken cancellationToken);

    /// <summary>The host with this ID, or null.</summary>
    Task<Host?> FindAsync(Guid id, CancellationToken cancellationToken);

    /// <summary>The name of the cluster that holds a host, by the host's ID. Free hosts are not among the keys.</summary>
    Task<IReadOnlyDictionary<Guid, string>> ListClusterNamesAsync(CancellationToken cancellationToken);

    /// <summary>Adds all hosts or none, together with the audit entry.</summary>
    /// <exception cref="ConflictException">Another host has the same name, or the same address and port.</exception>
    Task AddAsync(IReadOnlyCollection<Host> hosts, AuditEntry entry, CancellationToken cancellationToken);

    /// <summary>Stores a changed host and increments its version.</summary>
    /// <param name="entry">The audit entry, or null if the panel only read from the host.</param>
    /// <exception cref="ConflictException">Somebody else changed the host in the meantime, or another one has this name.</exception>
    Task UpdateAsync(Host host, AuditEntry? entry, CancellationToken cancellationToken);

    /// <summary>Renames a host, also in its cluster.</summary>
    /// <returns>
    /// False if another host has the name, if its Node has another one, or if its cluster has a deployment that can still continue: that
    /// plan would bring the previous name back.
    /// </returns>
    Task<bool> TryRenameAsync(Guid id, string name, AuditEntry entry, CancellationToken cancellationToken);

    /// <summary>Stores that hosts have answered, and deletes their errors. Versions stay, so that no user's change conflicts.</summary>
    Task NoteAnswersAsync(IReadOnlyCollection<Guid> ids, DateTimeOffset at, CancellationToken cancellationToken);

    /// <summary>Stores a host's <see cref="Host.LastError"/>, unless it has answered since. Its version stays.</summary>
    Task NoteFailureAsync(Guid id, Message reason, DateTimeOffset at, CancellationToken cancellationToken);

    /// <summary>Deletes a host from the inventory.</summary>
    /// <exception cref="ConflictException">The host is a node of a cluster.</exception>
    Task DeleteAsync(Guid id, AuditEntry entry, CancellationToken cancellationToken);
}
