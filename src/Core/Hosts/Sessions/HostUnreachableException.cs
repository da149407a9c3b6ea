namespace ClusterPanel.Core.Hosts;

/// <summary>The host does not respond at its address, or the connection was lost.</summary>
/// <param name="hostName">Name of the host in the inventory, or its address.</param>
/// <param name="message">A sentence that names the cause and what to do.</param>
/// <param name="inner">The SSH library's exception, or null.</param>
/// <param name="responded">True if something responded at its address, although no session was possible.</param>
public sealed class HostUnreachableException(string hostName, Message message, Exception? inner = null, bool responded = false)
    : HostException(hostName, message, inner)
{
    /// <inheritdoc/>
    public override FailureKind Kind => FailureKind.Network;

    /// <inheritdoc/>
    public override bool MayBeOff { get; } = !responded;
}
