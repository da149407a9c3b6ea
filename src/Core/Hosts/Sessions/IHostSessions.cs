namespace ClusterPanel.Core.Hosts;

/// <summary>The only way to connect to hosts. Every connection checks the host key.</summary>
public interface IHostSessions
{
    /// <summary>
    /// Connects, logs in and becomes root. Sessions of one host share a connection. Each counts as open until it is disposed.
    /// </summary>
    /// <exception cref="HostKeyNotTrustedException">Nobody has approved a host key.</exception>
    /// <exception cref="HostKeyChangedException">The host presents another key than the approved one.</exception>
    /// <exception cref="HostUnreachableException">The host does not respond, or the connection was lost.</exception>
    /// <exception cref="HostAuthenticationException">The host rejected the user, or sudo rejected the password.</exception>
    Task<IHostSession> OpenAsync(Host host, CancellationToken cancellationToken);

    /// <summary>
    /// Connects and logs in, for callers that run a command next, or none. To save a round trip, the first command also finds out whether
    /// the user can become root, and throws what <see cref="OpenAsync(Host, CancellationToken)"/> would have thrown.
    /// </summary>
    Task<IHostSession> ConnectAsync(Host host, CancellationToken cancellationToken) => OpenAsync(host, cancellationToken);

    /// <summary>Connects and logs in with secrets that are not stored. The session does not share its connection.</summary>
    /// <param name="host">The host. The same exceptions are thrown as with its own credential.</param>
    /// <param name="credential">User and kind of the login. Messages contain its name.</param>
    Task<IHostSession> OpenAsync(Host host, Credential credential, CredentialSecrets secrets, CancellationToken cancellationToken);

    /// <summary>Reads the host key without logging in and without sending a secret.</summary>
    /// <exception cref="HostUnreachableException">The host does not respond.</exception>
    /// <exception cref="HostAuthenticationException">The host's bastion rejected the panel.</exception>
    Task<HostKey> ReadHostKeyAsync(Host host, CancellationToken cancellationToken);

    /// <summary>True if an SSH server responds at this address within seconds. Sends no secret.</summary>
    Task<bool> IsSshServerAsync(string address, int port, CancellationToken cancellationToken);
}
