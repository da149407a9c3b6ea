namespace ClusterPanel.Core.Upgrades;

/// <summary>A condition that hosts and cluster must meet before an upgrade.</summary>
/// <param name="Key">Its name for API clients. It never changes.</param>
/// <param name="Title">Its title for users.</param>
/// <param name="Why">Why it matters, as a sentence.</param>
internal sealed record Gate(string Key, Message Title, Message Why);
