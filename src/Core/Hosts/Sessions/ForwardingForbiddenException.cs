namespace ClusterPanel.Core.Hosts;

/// <summary>The host's SSH server forbids forwarding. Commands work there, so the caller can send the same request from the host.</summary>
/// <param name="hostName">Name of the host in the inventory.</param>
public sealed class ForwardingForbiddenException(string hostName) : HostException(hostName, HostsMessages.ForwardingForbidden(hostName))
{
    /// <inheritdoc/>
    public override FailureKind Kind => FailureKind.Configuration;
}
