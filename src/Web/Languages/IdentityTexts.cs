using Microsoft.AspNetCore.Identity;

namespace ClusterPanel.Web.Languages;

/// <summary>The errors of ASP.NET Core Identity that the panel's forms can cause, in the reader's language.</summary>
internal sealed class IdentityTexts : IdentityErrorDescriber
{
    public override IdentityError PasswordTooShort(int length) =>
        Error(nameof(PasswordTooShort), T("Passwords must be at least {0} characters.", length));

    public override IdentityError PasswordRequiresUniqueChars(int uniqueChars) =>
        Error(nameof(PasswordRequiresUniqueChars), T("Enter a password."));

    public override IdentityError InvalidUserName(string? userName) =>
        Error(nameof(InvalidUserName), T("Username '{0}' is invalid, can only contain letters or digits.", userName));

    public override IdentityError DuplicateUserName(string userName) =>
        Error(nameof(DuplicateUserName), T("Username '{0}' is already taken.", userName));

    private static IdentityError Error(string code, string description) => new() { Code = code, Description = description };
}
