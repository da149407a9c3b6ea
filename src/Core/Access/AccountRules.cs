namespace ClusterPanel.Core.Access;

/// <summary>
/// Limits for the name and password of an account. Identity checks the allowed characters and the minimum length of a password.
/// </summary>
public static class AccountRules
{
    /// <summary>The maximum length of a name, in characters.</summary>
    public const int MaxNameLength = 64;

    /// <summary>The minimum length of a password, in characters.</summary>
    public const int MinimumPasswordLength = 12;

    /// <summary>The maximum length of a password, in characters.</summary>
    public const int MaxPasswordLength = 256;

    /// <summary>True if an account can have this name. Others need no query.</summary>
    public static bool IsName(string name) => InputText.IsName(name, MaxNameLength);

    /// <summary>The invalid fields of a new account.</summary>
    public static IReadOnlyList<FieldError> Check(string name, string password) =>
        IsName(name)
            ? CheckPassword(password)
            : [new("userName", AccessMessages.UserNameInvalid(MaxNameLength)), .. CheckPassword(password)];

    /// <summary>What is wrong with a new password. Empty if it is valid.</summary>
    public static IReadOnlyList<FieldError> CheckPassword(string password) =>
        password.Length <= MaxPasswordLength && !password.Any(char.IsControl)
            ? []
            : [new("password", AccessMessages.PasswordInvalid(MaxPasswordLength))];

    /// <summary>A role as a part of a message.</summary>
    public static Message NameOf(Role role) => AccessMessages.RoleName(role);
}
