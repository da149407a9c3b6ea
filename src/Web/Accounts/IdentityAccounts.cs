using System.Security.Claims;
using ClusterPanel.Core;
using ClusterPanel.Core.Access;
using Microsoft.AspNetCore.Identity;

namespace ClusterPanel.Web.Accounts;

/// <summary><see cref="IAccounts"/> with ASP.NET Core Identity. Generic, because the user's type belongs to Infrastructure.</summary>
internal sealed partial class IdentityAccounts<TUser>(
    SignInManager<TUser> signIn,
    UserManager<TUser> users,
    IUserStore<TUser> store,
    IOwnAccount own,
    IAuditStore audit,
    ITryLimits tries,
    KnownBrowser browser,
    IHttpContextAccessor requests,
    TimeProvider time,
    ILogger<IdentityAccounts<TUser>> logger
) : IAccounts
    where TUser : class
{
    private const string Provider = "ClusterPanel";
    private const string LastCode = "LastCode";

    // Longer than Identity accepts a code: two steps of 30 s before the current one, and two after it.
    private static readonly TimeSpan KeepCodesFor = TimeSpan.FromMinutes(5);

    private const int CodeLength = 6;
    private const int RecoveryCodes = 10;

    // Checked if there is no password, so that a response takes as long for an unknown name.
    private static readonly string DummyHash = new PasswordHasher<TUser>().HashPassword(null!, Guid.NewGuid().ToString());

    public async Task<SignInOutcome> SignInAsync(string userName, string password)
    {
        // Other text cannot be a name and must not reach the database.
        if (!AccountRules.IsName(userName))
        {
            LogRefused(logger, "?");
            return SignInOutcome.Refused;
        }

        var attempt = tries.Begin(KeysOf(userName));
        var account = await users.FindByNameAsync(userName);
        var result = account is null
            ? SignInResult.Failed
            : await signIn.PasswordSignInAsync(account, password, isPersistent: false, lockoutOnFailure: false);
        if (result.Succeeded)
        {
            attempt.WasRight();
            return await SignedInAsync(userName);
        }

        if (result.RequiresTwoFactor)
        {
            attempt.WasRight();
            return SignInOutcome.NeedsCode;
        }

        if (account is null || result.IsNotAllowed || result.IsLockedOut || !await users.HasPasswordAsync(account))
        {
            users.PasswordHasher.VerifyHashedPassword(account!, DummyHash, password);
        }

        // An unknown name may be a password in the wrong field, so it is not stored.
        LogRefused(logger, account is null ? "?" : userName);
        if (account is not null)
        {
            audit.Count(Entry("sign-in", userName, AuditEntry.Denied));
        }

        return SignInOutcome.Refused;
    }

    public async Task<SignInOutcome> SignInWithCodeAsync(string code)
    {
        if (await signIn.GetTwoFactorAuthenticationUserAsync() is not { } user)
        {
            return SignInOutcome.Refused;
        }

        var userName = await users.GetUserNameAsync(user) ?? "";
        var plain = Plain(code);
        var fromAuthenticator = plain.Length == CodeLength && plain.All(char.IsAsciiDigit);
        var attempt = tries.Begin(KeysOf(userName));
        if (fromAuthenticator && (await UsedCodesAsync(user)).Any(c => c.EndsWith($":{plain}", StringComparison.Ordinal)))
        {
            // RFC 6238 §5.2: no code is accepted twice.
            return SignInOutcome.Refused;
        }

        var result = fromAuthenticator
            ? await signIn.TwoFactorAuthenticatorSignInAsync(plain, isPersistent: false, rememberClient: false)
            : await signIn.TwoFactorRecoveryCodeSignInAsync(code.Trim());
        if (!result.Succeeded)
        {
            LogRefused(logger, userName);
            audit.Count(Entry("sign-in", userName, $"{AuditEntry.Denied}: wrong code"));
            return SignInOutcome.Refused;
        }

        attempt.WasRight();

        if (fromAuthenticator)
        {
            await UseCodeAsync(user, plain);
        }
        else
        {
            await NoteAsync("account.recovery-code", userName, AuditEntry.Done);
        }

        return await SignedInAsync(userName);
    }

    public Task SignOutAsync() => signIn.SignOutAsync();

    public async Task<TwoFactorStatus> TwoFactorAsync(ClaimsPrincipal user)
    {
        var account = await RequireAsync(user);
        if (await users.GetTwoFactorEnabledAsync(account))
        {
            return new TwoFactorStatus(true, null, null, await users.CountRecoveryCodesAsync(account));
        }

        if (await users.GetAuthenticatorKeyAsync(account) is not { Length: > 0 })
        {
            // Not ResetAuthenticatorKeyAsync: it ends the account's other sessions, and opening a page must not.
            await ((IUserAuthenticatorKeyStore<TUser>)store).SetAuthenticatorKeyAsync(
                account,
                users.GenerateNewAuthenticatorKey(),
                CancellationToken.None
            );
            await users.UpdateAsync(account);
        }

        // https://github.com/google/google-authenticator/wiki/Key-Uri-Format
        var key = await users.GetAuthenticatorKeyAsync(account);
        var name = Uri.EscapeDataString(await users.GetUserNameAsync(account) ?? "");
        return new TwoFactorStatus(false, key, $"otpauth://totp/ClusterPanel:{name}?secret={key}&issuer=ClusterPanel", 0);
    }

    public async Task<IReadOnlyList<string>?> EnableTwoFactorAsync(ClaimsPrincipal user, string code)
    {
        var account = await RequireAsync(user);
        var plain = Plain(code);
        if (
            await users.GetTwoFactorEnabledAsync(account)
            || !await users.VerifyTwoFactorTokenAsync(account, users.Options.Tokens.AuthenticatorTokenProvider, plain)
        )
        {
            return null;
        }

        IReadOnlyList<string> codes = [];
        await own.ChangeAsync(Entry("account.second-factor", user.Identity?.Name ?? "", AuditEntry.Done), async () =>
        {
            await users.SetTwoFactorEnabledAsync(account, true);
            await UseCodeAsync(account, plain);
            codes = [.. await users.GenerateNewTwoFactorRecoveryCodesAsync(account, RecoveryCodes) ?? []];
            return true;
        });
        await signIn.RefreshSignInAsync(account);
        return codes;
    }

    public async Task<bool> DisableTwoFactorAsync(ClaimsPrincipal user, string password)
    {
        var account = await RequireAsync(user);
        var attempt = tries.Begin(TryKeys.Own(user.Identity?.Name ?? ""));
        if (!await users.CheckPasswordAsync(account, password))
        {
            return false;
        }

        attempt.WasRight();

        await own.ChangeAsync(Entry("account.second-factor-off", user.Identity?.Name ?? "", AuditEntry.Done), async () =>
        {
            await users.SetTwoFactorEnabledAsync(account, false);
            await users.RemoveAuthenticationTokenAsync(account, Provider, LastCode);
            await users.GenerateNewTwoFactorRecoveryCodesAsync(account, 0);
            await users.ResetAuthenticatorKeyAsync(account);
            return true;
        });
        await signIn.RefreshSignInAsync(account);
        return true;
    }

    public async Task<bool> HasPasswordAsync(ClaimsPrincipal user) =>
        await users.GetUserAsync(user) is { } account && await users.HasPasswordAsync(account);

    public async Task<IReadOnlyList<FieldError>> ChangePasswordAsync(ClaimsPrincipal user, string current, string password)
    {
        if (await users.GetUserAsync(user) is not { } account)
        {
            return [new("current", T("This account no longer exists."))];
        }

        if (AccountRules.CheckPassword(password) is { Count: > 0 } problems)
        {
            return problems;
        }

        // Somebody who finds another user's open page must not be able to guess without limit.
        var attempt = tries.Begin(TryKeys.Own(user.Identity?.Name ?? ""));
        if (!await users.CheckPasswordAsync(account, current))
        {
            audit.Count(Entry("account.own-password", user.Identity?.Name ?? "", AuditEntry.Denied));
            return [new("current", T("Wrong password."))];
        }

        attempt.WasRight();

        IReadOnlyList<FieldError> errors = [];
        var changed = await own.ChangeAsync(Entry("account.own-password", user.Identity?.Name ?? "", AuditEntry.Done), async () =>
        {
            var result = await users.ChangePasswordAsync(account, current, password);
            errors = [.. result.Errors.Select(e => new FieldError("password", e.Description))];
            return result.Succeeded;
        });
        if (changed)
        {
            await signIn.RefreshSignInAsync(account);
        }

        return errors;
    }

    private async Task<SignInOutcome> SignedInAsync(string userName)
    {
        LogSignedIn(logger, userName);
        browser.Remember(userName);
        await NoteAsync("sign-in", userName, AuditEntry.Done);
        return SignInOutcome.SignedIn;
    }

    private IReadOnlyList<string> KeysOf(string userName) =>
        TryKeys.SignIn(userName, browser.Find(userName), requests.HttpContext?.Connection.RemoteIpAddress);

    private async Task<TUser> RequireAsync(ClaimsPrincipal user) =>
        await users.GetUserAsync(user) ?? throw new InvalidOperationException("A page that needs a signed-in user was shown without one.");

    // Recently accepted codes, each after the Unix time of its use: "1700000000:123456".
    private async Task<IReadOnlyList<string>> UsedCodesAsync(TUser user)
    {
        var oldest = (time.GetUtcNow() - KeepCodesFor).ToUnixTimeSeconds();
        return
        [
            .. (await users.GetAuthenticationTokenAsync(user, Provider, LastCode) ?? "")
                .Split(' ')
                .Where(c => long.TryParse(c.Split(':')[0], System.Globalization.CultureInfo.InvariantCulture, out var at) && at >= oldest),
        ];
    }

    private async Task UseCodeAsync(TUser user, string code) =>
        await users.SetAuthenticationTokenAsync(
            user,
            Provider,
            LastCode,
            string.Join(' ', [.. await UsedCodesAsync(user), $"{time.GetUtcNow().ToUnixTimeSeconds()}:{code}"])
        );

    // Authenticators show codes in two groups.
    private static string Plain(string code) => code.Replace(" ", "", StringComparison.Ordinal).Trim();

    private Task NoteAsync(string action, string userName, string result) =>
        audit.AddAsync(Entry(action, userName, result), CancellationToken.None);

    private AuditEntry Entry(string action, string userName, string result) =>
        new()
        {
            User = userName,
            From = requests.HttpContext?.Connection.RemoteIpAddress?.ToString(),
            Action = action,
            Target = $"account {userName}",
            Result = result,
        };

    [LoggerMessage(1, LogLevel.Information, "{User} signed in")]
    private static partial void LogSignedIn(ILogger logger, string user);

    [LoggerMessage(2, LogLevel.Warning, "Sign-in refused for {User}")]
    private static partial void LogRefused(ILogger logger, string user);
}
