using ClusterPanel.Core.Access;

namespace ClusterPanel.Core.Notifications;

/// <summary>Stores until when clusters are muted.</summary>
public interface IMuteStore
{
    /// <summary>When the cluster's mute ends, or null if it is not muted now.</summary>
    Task<DateTimeOffset?> FindAsync(Guid clusterId, CancellationToken cancellationToken);

    /// <summary>Sets the end, or with null removes the mute, in one transaction with the audit entry.</summary>
    Task SetAsync(Guid clusterId, DateTimeOffset? until, AuditEntry entry, CancellationToken cancellationToken);
}
