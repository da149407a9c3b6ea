namespace ClusterPanel.Core.Notifications;

/// <summary>The stored deliveries of a channel, by status.</summary>
/// <param name="Channel">Name of the channel.</param>
/// <param name="Pending">Those that wait.</param>
/// <param name="Delivered">Those that have arrived.</param>
/// <param name="Failed">Those that were given up.</param>
/// <param name="OldestPending">Since when the first one waits, or null.</param>
public sealed record DeliveryCounts(string Channel, int Pending, int Delivered, int Failed, DateTimeOffset? OldestPending);
