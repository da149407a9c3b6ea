using System.Security.Cryptography;
using System.Text;

namespace ClusterPanel.Core.Access;

/// <summary>Creates and revokes API tokens. A token is shown only once, when it is created.</summary>
public sealed class TokenService(IAccess access, ITokenStore store, TimeProvider time)
{
    /// <summary>The prefix of every token, so that scanners for leaked secrets recognize it.</summary>
    public const string Prefix = "cpt_";

    /// <summary>The maximum validity of a token, in days.</summary>
    public const int MaxDays = 366;

    private const int RandomBytes = 32;

    /// <summary>The caller's tokens. An administrator sees those of all accounts.</summary>
    /// <exception cref="AccessDeniedException">Nobody is signed in.</exception>
    public async Task<IReadOnlyList<ApiToken>> ListAsync(CancellationToken cancellationToken)
    {
        var actor = await access.RequireAsync(Role.Viewer, cancellationToken);
        return await store.ListAsync(actor.Role == Role.Administrator ? null : actor.Id, cancellationToken);
    }

    /// <summary>Creates a token.</summary>
    /// <param name="name">What it is for.</param>
    /// <param name="role">The maximum role of the token.</param>
    /// <param name="days">How long the token is valid.</param>
    /// <returns>The token's record, and the token, which cannot be read again.</returns>
    /// <exception cref="InvalidInputException">A field is invalid.</exception>
    /// <exception cref="ConflictException">The caller already has a token with this name.</exception>
    /// <exception cref="AccessDeniedException">
    /// Nobody is signed in, or the caller used a token: a leaked one must not be able to create its successor.
    /// </exception>
    public async Task<(ApiToken Token, string Secret)> CreateAsync(string name, Role role, int days, CancellationToken cancellationToken)
    {
        var actor = await access.RequireAsync(Role.Viewer, cancellationToken);
        actor.RequirePerson();
        var errors = new List<FieldError>();
        if (!InputText.IsName(name, 64))
        {
            errors.Add(new("name", AccessMessages.TokenNameInvalid));
        }

        if (!Enum.IsDefined(role) || role > actor.Role)
        {
            errors.Add(new("role", AccessMessages.TokenRoleTooHigh(actor.Role)));
        }

        if (days is < 1 or > MaxDays)
        {
            errors.Add(new("days", AccessMessages.TokenValidityInvalid(MaxDays)));
        }

        InvalidInputException.ThrowIfAny(errors);
        await access.ConfirmAsync(actor, AccessMessages.CreatingToken, cancellationToken);
        return await IssueAsync(actor, name.Trim(), role, days, managesAccounts: false, store, time, cancellationToken);
    }

    /// <summary>Creates a token for a user whose identity was already checked: the first administrator, who has the setup code.</summary>
    public static async Task<(ApiToken Token, string Secret)> IssueAsync(
        Actor actor,
        string name,
        Role role,
        int days,
        bool managesAccounts,
        ITokenStore store,
        TimeProvider time,
        CancellationToken cancellationToken
    )
    {
        var secret =
            Prefix + Convert.ToBase64String(RandomNumberGenerator.GetBytes(RandomBytes)).TrimEnd('=').Replace('+', '-').Replace('/', '_');
        var now = time.GetUtcNow();
        var token = new ApiToken
        {
            UserId = actor.Id,
            Owner = actor.Name,
            Name = name,
            Role = role,
            ManagesAccounts = managesAccounts,
            CreatedAt = now,
            ExpiresAt = now.AddDays(days),
            Hash = HashOf(secret),
        };
        await store.AddAsync(
            token,
            actor.Did("token.create", AccessMessages.AuditedToken(token), null, AccessMessages.TokenRights(token)),
            cancellationToken
        );
        return (token, secret);
    }

    /// <summary>Revokes one of the caller's tokens. An administrator can revoke any.</summary>
    /// <exception cref="ConflictException">The token does not exist.</exception>
    /// <exception cref="AccessDeniedException">Nobody is signed in, or the caller used a token without the permission.</exception>
    public async Task RevokeAsync(Guid id, CancellationToken cancellationToken)
    {
        var actor = await access.RequireAsync(Role.Viewer, cancellationToken);
        actor.RequireAccountManagement();
        var token = await FindAsync(actor, id, cancellationToken);
        await store.DeleteAsync(id, actor.Did("token.revoke", AccessMessages.AuditedToken(token)), cancellationToken);
    }

    /// <summary>Grants the permission Manage accounts, which only an administrator can, or removes it, which the owner can too.</summary>
    /// <exception cref="ConflictException">The token does not exist.</exception>
    /// <exception cref="AccessDeniedException">The caller lacks the role, used a token, or did not enter the password.</exception>
    public async Task SetManagesAccountsAsync(Guid id, bool allowed, CancellationToken cancellationToken)
    {
        var actor = await access.RequireAsync(allowed ? Role.Administrator : Role.Viewer, cancellationToken);
        actor.RequirePerson();
        var token = await FindAsync(actor, id, cancellationToken);
        if (allowed)
        {
            await access.ConfirmAsync(actor, AccessMessages.GrantingPermission, cancellationToken);
        }

        var entry = actor.Did(
            "token.permission",
            AccessMessages.AuditedToken(token),
            AccessMessages.TokenPermission(token.ManagesAccounts),
            AccessMessages.TokenPermission(allowed)
        );
        await store.SetManagesAccountsAsync(id, allowed, entry, cancellationToken);
    }

    /// <summary>The hash that the panel stores.</summary>
    public static string HashOf(string secret) => Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(secret)));

    private async Task<ApiToken> FindAsync(Actor actor, Guid id, CancellationToken cancellationToken) =>
        (await store.ListAsync(actor.Role == Role.Administrator ? null : actor.Id, cancellationToken)).FirstOrDefault(t => t.Id == id)
        ?? throw new ConflictException(AccessMessages.TokenMissing);
}
