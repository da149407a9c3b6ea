namespace ClusterPanel.Core.Access;

internal static class AccessMessages
{
    private static readonly MessageCatalog Texts = new(nameof(AccessMessages));

    public static Message TooManyTries(int seconds) => Texts.Get([seconds]);

    public static Message UserNameInvalid(int maximumLength) => Texts.Get([maximumLength]);

    public static Message PasswordInvalid(int maximumLength) => Texts.Get([maximumLength]);

    public static Message RoleUnknown(IEnumerable<string> roles) => Texts.Get([roles]);

    public static Message AccountMissing => Texts.Get();
    public static Message AddingAccount => Texts.Get();
    public static Message ChangingAccount => Texts.Get();
    public static Message SettingPassword => Texts.Get();
    public static Message DeletingAccount => Texts.Get();
    public static Message PersonRequired => Texts.Get();
    public static Message PermissionMissing => Texts.Get();
    public static Message GrantingPermission => Texts.Get();
    public static Message TokenNameInvalid => Texts.Get();

    public static Message TokenRoleTooHigh(Role own) => Texts.Get([RoleName(own)]);

    public static Message TokenValidityInvalid(int maximumDays) => Texts.Get([maximumDays]);

    public static Message CreatingToken => Texts.Get();
    public static Message TokenMissing => Texts.Get();

    public static Message AuditCountInvalid(int maximum) => Texts.Get([maximum]);

    public static Message AuditPeriodEmpty => Texts.Get();

    public static Message AuditNumberInvalid => Texts.Get();

    public static Message AuditSearchInvalid(int maximumLength) => Texts.Get([maximumLength]);

    // Parts of the audit log's entries.
    public static Message AuditedAccount(string name) => Texts.Get([name]);

    public static Message AccountState(Role role, bool blocked) => blocked ? Texts.Variant("Blocked", [role]) : role.ToString();

    public static Message AuditedToken(ApiToken token) => Texts.Get([token.Name, token.Owner]);

    public static Message TokenRights(ApiToken token) =>
        Texts.Get([token.Role, token.ExpiresAt, token.ManagesAccounts ? ", " + TokenPermission(true) : ""]);

    public static Message TokenPermission(bool managesAccounts) => managesAccounts ? Texts.Variant("Accounts") : Texts.Variant("None");

    public static Message AuditedEntries(AuditQuery query)
    {
        var which = query.Search is { Length: > 0 } search ? Texts.Variant("Search", [search]) : Texts.Variant("All");
        return query.Before is { } before ? Texts.Variant("Before", [which, before]) : which;
    }

    public static Message RoleMissing(Role needed, Role own) => Texts.Get([AuditEntry.Denied, needed, own]);

    public static Message ActionFailed(Message why) => Texts.Get([AuditEntry.NotDone, why]);

    public static Message RoleName(Role role) => Texts.Variant(role.ToString());
}
