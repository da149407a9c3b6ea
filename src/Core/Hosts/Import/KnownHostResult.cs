namespace ClusterPanel.Core.Hosts;

/// <summary>What a <c>known_hosts</c> file changed for a host that awaited approval.</summary>
/// <param name="Host">The host, as it is stored now.</param>
/// <param name="Problem">Why no key was approved, as a sentence, or null.</param>
public sealed record KnownHostResult(Host Host, Message? Problem);
