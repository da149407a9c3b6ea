namespace ClusterPanel.Core.Hosts;

/// <summary>Nobody has approved a host key for this host.</summary>
/// <param name="hostName">Name of the host in the inventory, or its address.</param>
/// <param name="message">A sentence that names the cause and what to do.</param>
/// <param name="inner">The SSH library's exception, or null.</param>
public sealed class HostKeyNotTrustedException(string hostName, Message message, Exception? inner = null)
    : HostException(hostName, message, inner)
{
    /// <inheritdoc/>
    public override FailureKind Kind => FailureKind.Authentication;
}
