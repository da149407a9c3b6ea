using ClusterPanel.Core;
using ClusterPanel.Core.Access;
using ClusterPanel.Infrastructure.Persistence;
using Microsoft.AspNetCore.Identity;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;

namespace ClusterPanel.Infrastructure.Identity;

/// <summary>Stores accounts with ASP.NET Core Identity. Pages check the security stamp on every click: a new one signs them out.</summary>
internal sealed class AccountStore(IServiceScopeFactory scopes, TimeProvider time) : IAccountStore
{
    public async Task<IReadOnlyList<UserAccount>> ListAsync(CancellationToken cancellationToken)
    {
        await using var scope = scopes.CreateAsyncScope();
        var db = scope.ServiceProvider.GetRequiredService<AppDbContext>();
        var users = await db
            .Users.AsNoTracking()
            .Select(u => new
            {
                u.Id,
                u.UserName,
                u.Blocked,
                u.TwoFactorEnabled,
                Roles = db.UserRoles.Where(r => r.UserId == u.Id).Join(db.Roles, r => r.RoleId, r => r.Id, (_, r) => r.Name).ToList(),
            })
            .ToListAsync(cancellationToken);
        return
        [
            .. users
                .Select(u => new UserAccount(u.Id, u.UserName ?? "", Roles.Highest(u.Roles), u.Blocked, u.TwoFactorEnabled))
                .OrderBy(a => a.Name, Names.Order),
        ];
    }

    public Task AddAsync(string name, string password, Role role, AuditEntry entry, CancellationToken cancellationToken) =>
        ChangeAsync(
            entry,
            async (_, users) =>
            {
                var user = new AppUser { UserName = name, LockoutEnabled = true };
                Check(await users.CreateAsync(user, password));
                Check(await users.AddToRoleAsync(user, role.ToString()));
            },
            cancellationToken
        );

    public Task ChangeAsync(string id, Role? role, bool? blocked, AuditEntry entry, CancellationToken cancellationToken) =>
        ChangeAsync(
            entry,
            async (db, users) =>
            {
                var user = await FindAsync(users, id);
                var before = await users.GetRolesAsync(user);
                if (blocked == true || role < Roles.Highest(before))
                {
                    await KubeconfigStore.RevokeAllAsync(db, id, time, cancellationToken);
                }

                // An account can have got a token while it was being blocked, or have been blocked by version 1.2.
                if (blocked == true || user.Blocked)
                {
                    await db.ApiTokens.Where(t => t.UserId == id).ExecuteDeleteAsync(cancellationToken);
                }

                if (role is { } chosen)
                {
                    Check(await users.RemoveFromRolesAsync(user, before));
                    Check(await users.AddToRoleAsync(user, chosen.ToString()));
                }

                user.Blocked = blocked ?? user.Blocked;
                Check(await users.UpdateSecurityStampAsync(user));
                await RequireAdministratorAsync(db, cancellationToken);
            },
            cancellationToken
        );

    public Task SetPasswordAsync(string id, string password, bool revokeTokens, AuditEntry entry, CancellationToken cancellationToken) =>
        ChangeAsync(
            entry,
            async (db, users) =>
            {
                var user = await FindAsync(users, id);
                if (!await users.HasPasswordAsync(user))
                {
                    // A password would still work after the provider has removed the user.
                    throw new ConflictException(IdentityMessages.AccountHasNoPassword);
                }

                Check(await users.ResetPasswordAsync(user, await users.GeneratePasswordResetTokenAsync(user), password));
                Check(await users.SetTwoFactorEnabledAsync(user, false));
                Check(await users.ResetAuthenticatorKeyAsync(user));
                Check(await users.SetLockoutEndDateAsync(user, null));

                if (revokeTokens)
                {
                    // Anybody who knew the old password may have created tokens and kubeconfigs.
                    await db.ApiTokens.Where(t => t.UserId == id).ExecuteDeleteAsync(cancellationToken);
                    await KubeconfigStore.RevokeAllAsync(db, id, time, cancellationToken);
                }
            },
            cancellationToken
        );

    public Task SignOutEverywhereAsync(string id, AuditEntry entry, CancellationToken cancellationToken) =>
        ChangeAsync(
            entry,
            async (db, users) =>
            {
                Check(await users.UpdateSecurityStampAsync(await FindAsync(users, id)));
                await db.ApiTokens.Where(t => t.UserId == id).ExecuteDeleteAsync(cancellationToken);
                await KubeconfigStore.RevokeAllAsync(db, id, time, cancellationToken);
            },
            cancellationToken
        );

    public Task DeleteAsync(string id, AuditEntry entry, CancellationToken cancellationToken) =>
        ChangeAsync(
            entry,
            async (db, users) =>
            {
                Check(await users.DeleteAsync(await FindAsync(users, id)));
                await KubeconfigStore.RevokeAllAsync(db, id, time, cancellationToken);
                await RequireAdministratorAsync(db, cancellationToken);
            },
            cancellationToken
        );

    private async Task ChangeAsync(
        AuditEntry entry,
        Func<AppDbContext, UserManager<AppUser>, Task> change,
        CancellationToken cancellationToken
    )
    {
        await using var scope = scopes.CreateAsyncScope();
        var db = scope.ServiceProvider.GetRequiredService<AppDbContext>();
        var users = scope.ServiceProvider.GetRequiredService<UserManager<AppUser>>();
        await db
            .Database.CreateExecutionStrategy()
            .ExecuteAsync(
                async token =>
                {
                    db.ChangeTracker.Clear();
                    await using var transaction = await db.Database.BeginTransactionAsync(token);

                    // This update locks the row. If two administrators block each other at the same moment, one of them waits here.
                    await db
                        .Roles.Where(r => r.Name == nameof(Role.Administrator))
                        .ExecuteUpdateAsync(r => r.SetProperty(x => x.ConcurrencyStamp, Guid.NewGuid().ToString()), token);
                    await change(db, users);
                    db.Note(entry, time);
                    await db.SaveChangesAsync(token);
                    await transaction.CommitAsync(CancellationToken.None);
                },
                cancellationToken
            );
    }

    private static async Task<AppUser> FindAsync(UserManager<AppUser> users, string id) =>
        await users.FindByIdAsync(id) ?? throw new ConflictException(StoreMessages.AccountRemoved);

    // The remaining administrator must have a password: a provider's accounts sign in, and keep their role, only while it allows that.
    private static async Task RequireAdministratorAsync(AppDbContext db, CancellationToken cancellationToken)
    {
        var left = await db
            .UserRoles.Join(db.Roles.Where(r => r.Name == nameof(Role.Administrator)), r => r.RoleId, r => r.Id, (r, _) => r.UserId)
            .Join(db.Users.Where(u => !u.Blocked && u.PasswordHash != null), id => id, u => u.Id, (_, u) => u.Id)
            .AnyAsync(cancellationToken);
        if (!left)
        {
            throw new ConflictException(IdentityMessages.LastAdministrator);
        }
    }

    internal static void Check(IdentityResult result) =>
        InvalidInputException.ThrowIfAny([
            .. result.Errors.Select(e =>
                e.Code.Contains("Password", StringComparison.Ordinal)
                    ? new FieldError("password", IdentityMessages.PasswordRefused(e.Description))
                    : new FieldError("userName", IdentityMessages.UserNameRefused(e.Description))
            ),
        ]);
}
