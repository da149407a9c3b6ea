using System.Security.Cryptography;
using System.Text;
using ClusterPanel.Core;
using ClusterPanel.Core.Access;
using ClusterPanel.Infrastructure.Persistence;
using Microsoft.AspNetCore.Identity;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;

namespace ClusterPanel.Infrastructure.Identity;

/// <summary>
/// Creates the first administrator. There is no default password: while there is no user, every start prints a new one-time code.
/// Only its hash is stored. A fast hash is enough for 100 random bits.
/// </summary>
public sealed class SetupCode(IServiceScopeFactory scopes, TimeProvider time)
{
    internal const string Setting = "setup-code-sha256";

    // Without 0, O, 1 and I, because users copy the code from a terminal.
    private const string Letters = "23456789ABCDEFGHJKLMNPQRSTUVWXYZ";
    private const int Groups = 4;
    private const int GroupLength = 5;
    private readonly WrongTries _wrong = new(time);

    /// <summary>True while there is no user.</summary>
    public async Task<bool> IsNeededAsync(CancellationToken cancellationToken)
    {
        await using var scope = scopes.CreateAsyncScope();
        return !await scope.ServiceProvider.GetRequiredService<AppDbContext>().Users.AnyAsync(cancellationToken);
    }

    /// <summary>Creates a new code and invalidates the previous one.</summary>
    /// <returns>The code to print, or null if there is a user.</returns>
    public async Task<string?> EnsureAsync(CancellationToken cancellationToken)
    {
        if (!await IsNeededAsync(cancellationToken))
        {
            return null;
        }

        var code = string.Join('-', Enumerable.Range(0, Groups).Select(_ => RandomNumberGenerator.GetString(Letters, GroupLength)));
        await using var scope = scopes.CreateAsyncScope();
        await scope.ServiceProvider.GetRequiredService<SettingStore>().SaveAsync(Setting, Hash(code), cancellationToken);
        return code;
    }

    /// <summary>Creates the first user, an administrator, and invalidates the code.</summary>
    /// <exception cref="InvalidInputException">Field <c>code</c>, <c>userName</c> or <c>password</c> is invalid.</exception>
    /// <exception cref="ConflictException">Another request was faster.</exception>
    public async Task CreateAdministratorAsync(
        string code,
        string userName,
        string password,
        string? from,
        CancellationToken cancellationToken
    )
    {
        if (_wrong.TooMany)
        {
            throw new InvalidInputException("code", IdentityMessages.TooManySetupCodes);
        }

        await using var scope = scopes.CreateAsyncScope();
        var stored = await scope.ServiceProvider.GetRequiredService<SettingStore>().FindAsync(Setting, cancellationToken);
        if (
            stored is null
            || !CryptographicOperations.FixedTimeEquals(Encoding.ASCII.GetBytes(stored), Encoding.ASCII.GetBytes(Hash(code)))
        )
        {
            _wrong.Add();
            throw new InvalidInputException("code", IdentityMessages.SetupCodeWrong);
        }

        InvalidInputException.ThrowIfAny(AccountRules.Check(userName, password));
        var db = scope.ServiceProvider.GetRequiredService<AppDbContext>();
        var users = scope.ServiceProvider.GetRequiredService<UserManager<AppUser>>();
        await db
            .Database.CreateExecutionStrategy()
            .ExecuteAsync(
                async token =>
                {
                    db.ChangeTracker.Clear();
                    await using var transaction = await db.Database.BeginTransactionAsync(token);

                    // Deletes the code first: a second request waits here, and then finds nothing to delete.
                    var removed = await db.Settings.Where(s => s.Key == Setting && s.Value == stored).ExecuteDeleteAsync(token);
                    if (removed == 0 || await db.Users.AnyAsync(token))
                    {
                        throw new ConflictException(IdentityMessages.AlreadySetUp);
                    }

                    await CreateAsync(users, userName, password);
                    db.Note(
                        new AuditEntry
                        {
                            User = userName,
                            From = from,
                            Action = "account.add",
                            Target = $"account {userName}",
                            After = $"{nameof(Role.Administrator)}, by the setup code",
                            Result = AuditEntry.Done,
                        },
                        time
                    );
                    await db.SaveChangesAsync(token);
                    await transaction.CommitAsync(CancellationToken.None);
                },
                cancellationToken
            );
    }

    private static async Task CreateAsync(UserManager<AppUser> users, string userName, string password)
    {
        var user = new AppUser { UserName = userName, LockoutEnabled = true };
        AccountStore.Check(await users.CreateAsync(user, password));
        if (await users.AddToRoleAsync(user, nameof(Role.Administrator)) is { Succeeded: false } failed)
        {
            throw new InvalidOperationException($"The first user could not be made administrator: {failed}");
        }
    }

    private static string Hash(string code)
    {
        var letters = new string([.. code.Where(char.IsAsciiLetterOrDigit)]).ToUpperInvariant();
        return Convert.ToHexStringLower(SHA256.HashData(Encoding.ASCII.GetBytes(letters)));
    }
}
