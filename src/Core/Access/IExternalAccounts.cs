namespace ClusterPanel.Core.Access;

/// <summary>Accounts of people who sign in through an identity provider, which decides their role. They have no password.</summary>
public interface IExternalAccounts
{
    /// <summary>
    /// Finds the account by issuer and subject, or creates it at the first sign-in, and sets its role. The same transaction writes the
    /// result, or the reason for a refusal, to the audit log.
    /// </summary>
    /// <param name="identity">The user, as the provider has verified them.</param>
    /// <param name="role">The role that the provider assigns, or null if it assigns none.</param>
    /// <param name="from">Network address that the request came from, or null.</param>
    /// <returns>The result, and the account if the user is signed in.</returns>
    Task<(ExternalSignInOutcome Outcome, string? AccountId)> SignInAsync(
        ExternalIdentity identity,
        Role? role,
        string? from,
        CancellationToken cancellationToken
    );
}
