namespace ClusterPanel.Core.Access;

/// <summary>Stores API tokens.</summary>
public interface ITokenStore
{
    /// <summary>All tokens, or those of one account, newest first.</summary>
    Task<IReadOnlyList<ApiToken>> ListAsync(string? userId, CancellationToken cancellationToken);

    /// <summary>The token with this hash, or null.</summary>
    Task<ApiToken?> FindAsync(string hash, CancellationToken cancellationToken);

    /// <summary>Adds a token.</summary>
    /// <exception cref="ConflictException">The owner already has a token with this name.</exception>
    Task AddAsync(ApiToken token, AuditEntry entry, CancellationToken cancellationToken);

    /// <summary>Grants or removes the permission Manage accounts.</summary>
    /// <exception cref="ConflictException">The token no longer exists.</exception>
    Task SetManagesAccountsAsync(Guid id, bool allowed, AuditEntry entry, CancellationToken cancellationToken);

    /// <summary>Deletes a token.</summary>
    Task DeleteAsync(Guid id, AuditEntry entry, CancellationToken cancellationToken);
}
