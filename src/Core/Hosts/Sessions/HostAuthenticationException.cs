namespace ClusterPanel.Core.Hosts;

/// <summary>The host rejected the SSH user, or sudo rejected the password.</summary>
/// <param name="hostName">Name of the host in the inventory, or its address.</param>
/// <param name="message">A sentence that names the cause and what to do.</param>
/// <param name="inner">The SSH library's exception, or null.</param>
/// <param name="loggedIn">True if the host accepted the login, but runs no commands as root.</param>
public sealed class HostAuthenticationException(string hostName, Message message, Exception? inner = null, bool loggedIn = false)
    : HostException(hostName, message, inner)
{
    /// <summary>True if the host accepted the login, but runs no commands as root. A bastion needs no more.</summary>
    public bool LoggedIn { get; } = loggedIn;

    /// <inheritdoc/>
    public override FailureKind Kind => FailureKind.Authentication;
}
