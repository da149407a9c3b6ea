namespace ClusterPanel.Core.Preflight;

/// <summary>A route on a host.</summary>
/// <param name="Destination">An address or a network.</param>
/// <param name="Interface">The interface, or empty.</param>
public sealed record HostRoute(string Destination, string Interface);
