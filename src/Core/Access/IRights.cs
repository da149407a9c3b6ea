namespace ClusterPanel.Core.Access;

/// <summary>Reads the current rights of an account from the database.</summary>
public interface IRights
{
    /// <summary>Name and role of an account, if its cookie or token is still valid.</summary>
    /// <param name="userId">ID of the account.</param>
    /// <param name="stamp">
    /// The security stamp in the cookie, which changes with the account's password and role. Ignored for a token.
    /// </param>
    /// <param name="tokenId">ID of the token, or null for a browser.</param>
    /// <returns>
    /// Null if the account is deleted or blocked, the cookie is older than a change, or the token is revoked or has expired.
    /// </returns>
    Task<Actor?> FindAsync(string userId, string? stamp, Guid? tokenId, CancellationToken cancellationToken);
}
