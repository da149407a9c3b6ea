using ClusterPanel.Core;
using Microsoft.AspNetCore.Identity;

namespace ClusterPanel.Infrastructure.Identity;

/// <summary>Identity's errors that people can cause. They carry only a string, which <see cref="Message.Recognize"/> translates.</summary>
internal sealed class IdentityErrors : IdentityErrorDescriber
{
    public override IdentityError PasswordTooShort(int length) =>
        Error(nameof(PasswordTooShort), IdentityMessages.PasswordTooShort(length));

    public override IdentityError InvalidUserName(string? userName) =>
        Error(nameof(InvalidUserName), IdentityMessages.UserNameInvalid(userName));

    public override IdentityError DuplicateUserName(string userName) =>
        Error(nameof(DuplicateUserName), IdentityMessages.UserNameTaken(userName));

    private static IdentityError Error(string code, Message message) => new() { Code = code, Description = message.English };
}
