using ClusterPanel.Core.Access;

namespace ClusterPanel.Web.Accounts;

/// <summary>The time before there is a user: every page leads to /setup until the first administrator exists.</summary>
/// <param name="noUserYet">Returns true while there is no user.</param>
/// <param name="create">Creates the first administrator from code, user name, password and the caller's IP address.</param>
/// <param name="findEarlier">Returns what an earlier panel has left, while the database is empty.</param>
/// <param name="accounts">Contains the new administrator.</param>
/// <param name="tokens">Stores the administrator's first token.</param>
/// <param name="time">Determines when that token expires.</param>
internal sealed class FirstRun(
    Func<CancellationToken, Task<bool>> noUserYet,
    Func<string, string, string, string?, CancellationToken, Task> create,
    Func<CancellationToken, Task<EarlierPanel?>> findEarlier,
    IAccountStore accounts,
    ITokenStore tokens,
    TimeProvider time
)
{
    private volatile bool _hasUser;

    /// <summary>True until there is a user. After that, it no longer queries the database.</summary>
    public async Task<bool> IsOpenAsync(CancellationToken cancellationToken)
    {
        if (!_hasUser)
        {
            _hasUser = !await noUserYet(cancellationToken);
        }

        return !_hasUser;
    }

    public Task<EarlierPanel?> FindEarlierAsync(CancellationToken cancellationToken) => findEarlier(cancellationToken);

    public Task CreateAdministratorAsync(
        string code,
        string userName,
        string password,
        string? from,
        CancellationToken cancellationToken
    ) => create(code, userName, password, from, cancellationToken);

    /// <summary>Does the same for a program, and returns a token for it.</summary>
    public async Task<(string Token, DateTimeOffset ExpiresAt)> CreateAdministratorWithTokenAsync(
        string code,
        string userName,
        string password,
        string? from,
        CancellationToken cancellationToken
    )
    {
        const int Days = 30;
        await create(code, userName, password, from, cancellationToken);
        var account = (await accounts.ListAsync(cancellationToken)).First(a => a.Role == Role.Administrator);
        var (token, secret) = await TokenService.IssueAsync(
            new Actor(account.Id, account.Name, account.Role, from, null),
            "setup",
            account.Role,
            Days,
            managesAccounts: true,
            tokens,
            time,
            cancellationToken
        );
        return (secret, token.ExpiresAt);
    }
}
