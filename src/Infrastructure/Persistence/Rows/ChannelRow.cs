using ClusterPanel.Core.Notifications;

namespace ClusterPanel.Infrastructure.Persistence.Rows;

/// <summary>A channel of notifications, and who may send to it when.</summary>
internal sealed class ChannelRow
{
    /// <summary>The <see cref="DueAt"/> of a channel that was saved or tested since its last attempt began.</summary>
    public static readonly DateTimeOffset AtOnce = DateTimeOffset.UnixEpoch;

    public required Guid Id { get; init; }

    public required string Name { get; set; }

    public required NotificationChannel Channel { get; set; }

    public required byte[] Secrets { get; set; }

    /// <summary>Nothing is sent before this time.</summary>
    public DateTimeOffset DueAt { get; set; } = AtOnce;

    /// <summary>The attempt that is running, or null.</summary>
    public Guid? Claim { get; init; }

    /// <summary>When that attempt counts as lost, by the database's clock.</summary>
    public DateTimeOffset ClaimedUntil { get; init; } = DateTimeOffset.UnixEpoch;
}
