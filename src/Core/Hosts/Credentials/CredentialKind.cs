namespace ClusterPanel.Core.Hosts;

/// <summary>How an SSH user authenticates.</summary>
public enum CredentialKind
{
    /// <summary>A password (RFC 4252 §8, or keyboard-interactive with one response).</summary>
    Password,

    /// <summary>A private key with or without a passphrase (RFC 4252 §7), and a password if hosts require both.</summary>
    PrivateKey,
}
