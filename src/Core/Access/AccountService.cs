namespace ClusterPanel.Core.Access;

/// <summary>
/// Accounts, for administrators. At least one administrator always has a password and is not blocked, so that somebody can
/// sign in while the identity provider is unreachable.
/// </summary>
public sealed class AccountService(IAccess access, IAccountStore store)
{
    /// <summary>All accounts, sorted by name.</summary>
    /// <exception cref="AccessDeniedException">The caller is not an administrator.</exception>
    public async Task<IReadOnlyList<UserAccount>> ListAsync(CancellationToken cancellationToken)
    {
        await access.RequireAsync(Role.Administrator, cancellationToken);
        return await store.ListAsync(cancellationToken);
    }

    /// <summary>Adds an account.</summary>
    /// <exception cref="InvalidInputException">A field is invalid.</exception>
    /// <exception cref="AccessDeniedException">The caller is not an administrator.</exception>
    public async Task AddAsync(string name, string password, Role role, CancellationToken cancellationToken)
    {
        var actor = await access.RequireAsync(Role.Administrator, cancellationToken);
        actor.RequireAccountManagement();
        CheckRole(role);
        InvalidInputException.ThrowIfAny(AccountRules.Check(name, password));
        await access.ConfirmAsync(actor, AccessMessages.AddingAccount, cancellationToken);
        await store.AddAsync(
            name,
            password,
            role,
            actor.Did("account.add", AccessMessages.AuditedAccount(name), null, role.ToString()),
            cancellationToken
        );
    }

    /// <summary>
    /// Changes the role of an account, and blocks or unblocks it. A null keeps the stored value. The account's open pages close within
    /// seconds. A block revokes its tokens and kubeconfigs for good.
    /// </summary>
    /// <exception cref="InvalidInputException">The role does not exist.</exception>
    /// <exception cref="ConflictException">
    /// The account no longer exists, or it is the last administrator who has a password and is not blocked.
    /// </exception>
    /// <exception cref="AccessDeniedException">The caller is not an administrator.</exception>
    public async Task ChangeAsync(string id, Role? role, bool? blocked, CancellationToken cancellationToken)
    {
        var actor = await access.RequireAsync(Role.Administrator, cancellationToken);
        actor.RequireAccountManagement();
        var account = await FindAsync(id, cancellationToken);
        CheckRole(role ?? account.Role);
        await access.ConfirmAsync(actor, AccessMessages.ChangingAccount, cancellationToken);
        await store.ChangeAsync(
            id,
            role,
            blocked,
            actor.Did(
                "account.change",
                AccessMessages.AuditedAccount(account.Name),
                AccessMessages.AccountState(account.Role, account.Blocked),
                AccessMessages.AccountState(role ?? account.Role, blocked ?? account.Blocked)
            ),
            cancellationToken
        );
    }

    /// <summary>
    /// For people who lost their password or their second device, perhaps to somebody else: sets a new password, disables two-factor
    /// authentication, signs the account out everywhere and revokes its tokens. If a program sets the password, the tokens stay: programs
    /// that rotate passwords rely on that.
    /// </summary>
    /// <exception cref="InvalidInputException">The password is too short or too long.</exception>
    /// <exception cref="ConflictException">The account no longer exists, or it signs in through an identity provider.</exception>
    /// <exception cref="AccessDeniedException">The caller is not an administrator.</exception>
    public async Task SetPasswordAsync(string id, string password, CancellationToken cancellationToken)
    {
        var actor = await access.RequireAsync(Role.Administrator, cancellationToken);
        actor.RequireAccountManagement();
        InvalidInputException.ThrowIfAny(AccountRules.CheckPassword(password));
        var account = await FindAsync(id, cancellationToken);
        await access.ConfirmAsync(actor, AccessMessages.SettingPassword, cancellationToken);
        await store.SetPasswordAsync(
            id,
            password,
            revokeTokens: actor.Token is null,
            actor.Did("account.password", AccessMessages.AuditedAccount(account.Name)),
            cancellationToken
        );
    }

    /// <summary>
    /// Signs an account out everywhere and revokes its tokens. Users can do this for themselves, administrators for every account.
    /// </summary>
    /// <exception cref="ConflictException">The account no longer exists.</exception>
    /// <exception cref="AccessDeniedException">The account belongs to somebody else, and the caller is not an administrator.</exception>
    public async Task SignOutEverywhereAsync(string id, CancellationToken cancellationToken)
    {
        var actor = await access.RequireAsync(Role.Viewer, cancellationToken);
        if (id != actor.Id)
        {
            actor = await access.RequireAsync(Role.Administrator, cancellationToken);
        }

        actor.RequireAccountManagement();
        var account = await FindAsync(id, cancellationToken);
        await store.SignOutEverywhereAsync(
            id,
            actor.Did("account.sign-out-everywhere", AccessMessages.AuditedAccount(account.Name)),
            cancellationToken
        );
    }

    /// <summary>Deletes an account and its tokens.</summary>
    /// <exception cref="ConflictException">
    /// The account no longer exists, or it is the last administrator who has a password and is not blocked.
    /// </exception>
    /// <exception cref="AccessDeniedException">The caller is not an administrator.</exception>
    public async Task DeleteAsync(string id, CancellationToken cancellationToken)
    {
        var actor = await access.RequireAsync(Role.Administrator, cancellationToken);
        actor.RequireAccountManagement();
        var account = await FindAsync(id, cancellationToken);
        await access.ConfirmAsync(actor, AccessMessages.DeletingAccount, cancellationToken);
        await store.DeleteAsync(
            id,
            actor.Did(
                "account.delete",
                AccessMessages.AuditedAccount(account.Name),
                AccessMessages.AccountState(account.Role, account.Blocked)
            ),
            cancellationToken
        );
    }

    private async Task<UserAccount> FindAsync(string id, CancellationToken cancellationToken) =>
        (await store.ListAsync(cancellationToken)).FirstOrDefault(a => a.Id == id)
        ?? throw new ConflictException(AccessMessages.AccountMissing);

    private static void CheckRole(Role role)
    {
        if (!Enum.IsDefined(role))
        {
            throw new InvalidInputException("role", AccessMessages.RoleUnknown(Enum.GetNames<Role>()));
        }
    }
}
