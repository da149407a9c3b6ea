using System.Globalization;

namespace ClusterPanel.Core.Access;

internal static class AccessMessages
{
    public static string TooManyTries(int seconds) =>
        string.Create(CultureInfo.InvariantCulture, $"Too many failed attempts. Wait {seconds} s, then try again.");

    public static string UserNameInvalid(int maximumLength) =>
        string.Create(CultureInfo.InvariantCulture, $"Enter a user name of 1 to {maximumLength} letters and digits.");

    public static string PasswordInvalid(int maximumLength) =>
        string.Create(
            CultureInfo.InvariantCulture,
            $"A password has at most {maximumLength} characters, and no line breaks or control characters."
        );

    public static string RoleUnknown(IEnumerable<string> roles) => $"Choose a role: {string.Join(", ", roles)}.";

    public const string AccountMissing = "This account no longer exists.";

    public const string AddingAccount = "Adding an account";

    public const string ChangingAccount = "Changing an account";

    public const string SettingPassword = "Setting a password";

    public const string DeletingAccount = "Deleting an account";

    public const string PersonRequired =
        "API tokens cannot create tokens or change their permissions. Sign in to the panel with a browser.";

    public const string PermissionMissing =
        "This token lacks the permission Manage accounts. An administrator can grant it on the page Tokens.";

    public const string GrantingPermission = "Granting the permission Manage accounts";

    public const string TokenNameInvalid = "Enter a name of 1 to 64 characters that says what the token is for.";

    public static string TokenRoleTooHigh(Role own) => $"A token cannot have more rights than you: {own}.";

    public static string TokenValidityInvalid(int maximumDays) =>
        string.Create(CultureInfo.InvariantCulture, $"A token can be valid for 1 to {maximumDays} days.");

    public const string CreatingToken = "Creating a token";

    public const string TokenMissing = "This token does not exist.";

    public static string AuditCountInvalid(int maximum) =>
        string.Create(CultureInfo.InvariantCulture, $"1 to {maximum} entries can be read at once.");

    public const string AuditNumberInvalid = "Send the number of an entry, to read the entries before it.";

    public static string AuditSearchInvalid(int maximumLength) =>
        string.Create(CultureInfo.InvariantCulture, $"Search for at most {maximumLength} characters, without control characters.");

    // Parts of the audit log's entries.
    public static string AuditedAccount(string name) => $"account {name}";

    public static string AccountState(Role role, bool blocked) => blocked ? $"{role}, blocked" : role.ToString();

    public static string AuditedToken(ApiToken token) => $"token {token.Name} of {token.Owner}";

    public static string TokenRights(ApiToken token) =>
        string.Create(CultureInfo.InvariantCulture, $"{token.Role}, until {token.ExpiresAt:yyyy-MM-dd}")
        + (token.ManagesAccounts ? $", {TokenPermission(true)}" : "");

    public static string TokenPermission(bool managesAccounts) => managesAccounts ? "Manage accounts" : "none";

    public static string AuditedEntries(AuditQuery query)
    {
        var which = query.Search is { Length: > 0 } search ? $"entries with \"{search}\"" : "all entries";
        return query.Before is { } before ? string.Create(CultureInfo.InvariantCulture, $"{which}, those before {before}") : which;
    }

    public static string RoleMissing(Role needed, Role own) => $"{AuditEntry.Denied}: requires {needed}, has {own}";

    public static string ActionFailed(string why) => $"{AuditEntry.NotDone}: {why}";
}
