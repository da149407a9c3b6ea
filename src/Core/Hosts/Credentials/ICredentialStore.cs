using ClusterPanel.Core.Access;

namespace ClusterPanel.Core.Hosts;

/// <summary>Stores credentials with encrypted secrets. Every change writes its audit entry in the same transaction.</summary>
public interface ICredentialStore
{
    /// <summary>All credentials without secrets, sorted by name.</summary>
    Task<IReadOnlyList<Credential>> ListAsync(CancellationToken cancellationToken);

    /// <summary>Adds a credential with its secrets.</summary>
    /// <exception cref="ConflictException">Another credential has this name.</exception>
    Task AddAsync(Credential credential, CredentialSecrets secrets, AuditEntry entry, CancellationToken cancellationToken);

    /// <summary>Stores changes. If <paramref name="secrets"/> is null, the stored secrets stay.</summary>
    /// <exception cref="ConflictException">Somebody else changed the credential in the meantime, or another one has this name.</exception>
    Task UpdateAsync(Credential credential, CredentialSecrets? secrets, AuditEntry entry, CancellationToken cancellationToken);

    /// <summary>Deletes a credential.</summary>
    /// <exception cref="ConflictException">Hosts use the credential. The message names some of them.</exception>
    Task DeleteAsync(Guid id, AuditEntry entry, CancellationToken cancellationToken);

    /// <summary>The credential with its secrets. Only for SSH connections, and to compare or hide secrets.</summary>
    /// <exception cref="KeyNotFoundException">The credential does not exist.</exception>
    Task<(Credential Credential, CredentialSecrets Secrets)> OpenAsync(Guid id, CancellationToken cancellationToken);
}
