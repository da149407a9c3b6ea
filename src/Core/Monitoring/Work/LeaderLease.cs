namespace ClusterPanel.Core.Monitoring;

/// <summary>The Lease with which a component elects its leader.</summary>
/// <param name="RenewedAt">When the leader last renewed it, by the leader's clock.</param>
/// <param name="Duration">How long the others wait for a renewal.</param>
/// <param name="SeenSince">Since when the panel has seen this renewal, by its own clock.</param>
public sealed record LeaderLease(DateTimeOffset RenewedAt, TimeSpan Duration, DateTimeOffset SeenSince);
