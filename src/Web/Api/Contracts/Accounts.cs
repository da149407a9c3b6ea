namespace ClusterPanel.Web.Api.Contracts;

/// <summary>An account.</summary>
/// <param name="Id">ID.</param>
/// <param name="Name">User name.</param>
/// <param name="Role">Role of the user.</param>
/// <param name="Blocked">True if an administrator has blocked the account.</param>
/// <param name="TwoFactor">True if the user signs in with two-factor authentication.</param>
internal sealed record UserAccount(string Id, string Name, Role Role, bool Blocked, bool TwoFactor);

/// <summary>A new account.</summary>
/// <param name="UserName">User name.</param>
/// <param name="Password">Password, 12 to 256 characters.</param>
/// <param name="Role">Role of the user.</param>
internal sealed record AddAccount(string? UserName, string? Password, Role? Role)
{
    public override string ToString() => nameof(AddAccount);
}

/// <summary>The rights of an account. An omitted field stays as it is.</summary>
/// <param name="Role">Role of the user.</param>
/// <param name="Blocked">True to block the account, which revokes its tokens and kubeconfigs for good.</param>
internal sealed record ChangeAccount(Role? Role, bool? Blocked);

/// <summary>A new password.</summary>
/// <param name="Password">Password, 12 to 256 characters.</param>
internal sealed record NewPassword(string? Password)
{
    public override string ToString() => nameof(NewPassword);
}

/// <summary>A token, without its secret.</summary>
/// <param name="Id">ID.</param>
/// <param name="Owner">User who owns the token.</param>
/// <param name="Name">Name that says what the token is for.</param>
/// <param name="Role">Highest role that the token can use.</param>
/// <param name="CreatedAt">When it was created.</param>
/// <param name="ExpiresAt">When it expires.</param>
/// <param name="ManagesAccounts">True if it has the permission Manage accounts.</param>
internal sealed record TokenAnswer(
    Guid Id,
    string Owner,
    string Name,
    Role Role,
    DateTimeOffset CreatedAt,
    DateTimeOffset ExpiresAt,
    bool ManagesAccounts
);

/// <summary>The first token.</summary>
/// <param name="Token">The token. It is not shown again.</param>
/// <param name="ExpiresAt">When it expires.</param>
internal sealed record FirstToken(string Token, DateTimeOffset ExpiresAt);

/// <summary>A role. Each role includes the rights of the ones before it.</summary>
internal enum Role
{
    Viewer,
    Operator,
    Administrator,
}
