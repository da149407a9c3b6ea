using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Infrastructure.Ssh;

/// <summary>Everything that a login to one host needs, as it was when the link was created.</summary>
internal sealed class SshLogin(Host host, Credential credential, CredentialSecrets secrets, HostKey trustedKey)
{
    public string HostName { get; } = host.Name;

    public string Address { get; private set; } = host.Address;

    public int Port { get; private set; } = host.Port;

    public string Endpoint { get; } = host.Endpoint;

    public string User { get; } = host.User ?? credential.User;

    public string CredentialName { get; } = credential.Name;

    public CredentialKind Kind { get; } = credential.Kind;

    public CredentialSecrets Secrets { get; } = secrets;

    public HostKey TrustedKey { get; } = trustedKey;

    /// <summary>Opens a local port that leads to the host through its bastion. Null for a direct connection.</summary>
    public Func<CancellationToken, Task<IPortForward>>? Tunnel { get; init; }

    /// <summary>Removes the secrets from the host's output.</summary>
    public Redactor Redactor { get; } = new(secrets.All());

    /// <summary>A copy of this login at a local port.</summary>
    public SshLogin At(int localPort)
    {
        var copy = (SshLogin)MemberwiseClone();
        (copy.Address, copy.Port) = ("127.0.0.1", localPort);
        return copy;
    }
}
