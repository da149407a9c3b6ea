using System.Security.Claims;
using ClusterPanel.Core.Access;
using Microsoft.AspNetCore.Identity;

namespace ClusterPanel.Web.Accounts;

/// <summary><see cref="IOwnPassword"/> with Identity, queried each time, because the password may be newer than the page.</summary>
internal sealed class OwnPassword<TUser>(IServiceScopeFactory scopes, ConfirmedSessions sessions, ITryLimits tries, IAuditStore audit)
    : IOwnPassword
    where TUser : class
{
    public Task<bool> ExistsAsync(ClaimsPrincipal user) => WithAsync(user, (users, account) => users.HasPasswordAsync(account));

    public async Task<bool> ConfirmAsync(ClaimsPrincipal user, string password)
    {
        var name = user.Identity?.Name ?? "";
        var attempt = tries.Begin(TryKeys.Own(name));
        if (
            password.Length > AccountRules.MaxPasswordLength
            || !await WithAsync(user, (users, account) => users.CheckPasswordAsync(account, password))
        )
        {
            audit.Count(
                new AuditEntry
                {
                    User = name,
                    Action = "account.confirm",
                    Target = $"account {name}",
                    Result = AuditEntry.Denied,
                }
            );
            return false;
        }

        attempt.WasRight();
        sessions.Confirm(user);
        return true;
    }

    private async Task<bool> WithAsync(ClaimsPrincipal user, Func<UserManager<TUser>, TUser, Task<bool>> check)
    {
        await using var scope = scopes.CreateAsyncScope();
        var users = scope.ServiceProvider.GetRequiredService<UserManager<TUser>>();
        return await users.GetUserAsync(user) is { } account && await check(users, account);
    }
}
