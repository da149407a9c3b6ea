namespace ClusterPanel.Core.Hosts;

/// <summary>How the panel logs in to hosts. The secrets are in <see cref="CredentialSecrets"/> and can only be written.</summary>
public sealed class Credential
{
    /// <summary>ID of the credential.</summary>
    public Guid Id { get; init; } = Guid.NewGuid();

    /// <summary>The unique name.</summary>
    public required string Name { get; set; }

    /// <summary>The SSH user of hosts that set no user of their own.</summary>
    public required string User { get; set; }

    /// <summary>Password or private key.</summary>
    public required CredentialKind Kind { get; set; }

    /// <summary>True if a sudo password is stored.</summary>
    public bool HasSudoPassword { get; set; }

    /// <summary>When the secrets were last replaced.</summary>
    public DateTimeOffset ChangedAt { get; set; }

    /// <summary>
    /// ID of the account that stored the secrets. It does not need to enter them again for a while. Null if an earlier version of the panel
    /// stored them.
    /// </summary>
    public string? ChangedBy { get; set; }

    /// <summary>Which hosts may use the credential. Null until the first ones define it.</summary>
    public CredentialScope? Scope { get; set; }

    /// <summary>For optimistic concurrency. Every update increments it.</summary>
    public int Version { get; set; }
}
