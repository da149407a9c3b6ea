using ClusterPanel.Core.Access;

namespace ClusterPanel.Core.Notifications;

/// <summary>Stores channels, their encrypted secrets and their deliveries.</summary>
public interface IChannelStore
{
    /// <summary>All channels, by name.</summary>
    Task<IReadOnlyList<NotificationChannel>> ListAsync(CancellationToken cancellationToken);

    /// <summary>A channel with its secrets, or null.</summary>
    Task<(NotificationChannel Channel, ChannelSecrets Secrets)?> OpenAsync(Guid id, CancellationToken cancellationToken);

    /// <summary>Adds or replaces a channel. Its pending deliveries are retried at once.</summary>
    /// <exception cref="ConflictException">Another channel has the name.</exception>
    Task SaveAsync(NotificationChannel channel, ChannelSecrets secrets, AuditEntry entry, CancellationToken cancellationToken);

    /// <summary>Deletes a channel. Its pending deliveries are not sent.</summary>
    Task DeleteAsync(Guid id, AuditEntry entry, CancellationToken cancellationToken);

    /// <summary>Stores a test that has ended. If it has arrived, pending deliveries are retried at once.</summary>
    Task AddTestAsync(Delivery test, AuditEntry entry, CancellationToken cancellationToken);

    /// <summary>A channel's last deliveries, newest first, and always the first pending one, whose problem holds up the others.</summary>
    Task<IReadOnlyList<Delivery>> ListDeliveriesAsync(Guid id, int take, CancellationToken cancellationToken);

    /// <summary>The numbers of each channel.</summary>
    Task<IReadOnlyList<DeliveryCounts>> CountDeliveriesAsync(CancellationToken cancellationToken);
}
