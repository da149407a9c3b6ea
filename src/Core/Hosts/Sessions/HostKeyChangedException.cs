namespace ClusterPanel.Core.Hosts;

/// <summary>The host presents another key than the approved one. It was reinstalled, or somebody intercepts the connection.</summary>
/// <param name="hostName">Name of the host in the inventory.</param>
/// <param name="trusted">The approved key.</param>
/// <param name="seen">The key that the host presents.</param>
public sealed class HostKeyChangedException(string hostName, HostKey trusted, HostKey seen)
    : HostException(hostName, HostsMessages.HostKeyChanged(hostName, trusted, seen))
{
    /// <summary>The approved key.</summary>
    public HostKey Trusted { get; } = trusted;

    /// <summary>The key that the host presents.</summary>
    public HostKey Seen { get; } = seen;

    /// <inheritdoc/>
    public override FailureKind Kind => FailureKind.Authentication;
}
