namespace ClusterPanel.Core.Access;

/// <summary>Stores accounts. Every change writes its audit entry in the same transaction and closes the account's open pages.</summary>
public interface IAccountStore
{
    /// <summary>All accounts, sorted by name.</summary>
    Task<IReadOnlyList<UserAccount>> ListAsync(CancellationToken cancellationToken);

    /// <summary>Adds an account.</summary>
    /// <exception cref="InvalidInputException">Field "userName" or "password" is invalid.</exception>
    Task AddAsync(string name, string password, Role role, AuditEntry entry, CancellationToken cancellationToken);

    /// <summary>Changes an account's role, and blocks or unblocks it. Null keeps the stored value. A block deletes its tokens.</summary>
    /// <exception cref="ConflictException">
    /// The account no longer exists, or it is the last administrator who has a password and is not blocked.
    /// </exception>
    Task ChangeAsync(string id, Role? role, bool? blocked, AuditEntry entry, CancellationToken cancellationToken);

    /// <summary>Sets another password, disables two-factor authentication, and revokes the account's tokens if requested.</summary>
    /// <exception cref="InvalidInputException">Field "password" is invalid.</exception>
    /// <exception cref="ConflictException">
    /// The account no longer exists, or it has no password because it signs in through an identity provider.
    /// </exception>
    Task SetPasswordAsync(string id, string password, bool revokeTokens, AuditEntry entry, CancellationToken cancellationToken);

    /// <summary>Signs an account out everywhere and revokes its tokens.</summary>
    /// <exception cref="ConflictException">The account no longer exists.</exception>
    Task SignOutEverywhereAsync(string id, AuditEntry entry, CancellationToken cancellationToken);

    /// <summary>Deletes an account and its tokens.</summary>
    /// <exception cref="ConflictException">It is the last administrator who has a password and is not blocked.</exception>
    Task DeleteAsync(string id, AuditEntry entry, CancellationToken cancellationToken);
}
