namespace ClusterPanel.Core.Access;

/// <summary>The caller of a request, as the database knows them at that moment.</summary>
/// <param name="Id">ID of the account.</param>
/// <param name="Name">Name of the account.</param>
/// <param name="Role">The caller's current role. A token has at most the role of its owner.</param>
/// <param name="From">Network address that the request came from, or null if there is none.</param>
/// <param name="Token">Name of the token that was used, or null for a browser.</param>
public sealed record Actor(string Id, string Name, Role Role, string? From, string? Token)
{
    /// <summary>The panel itself, for changes that its settings request.</summary>
    public static Actor Panel { get; } = new("", "panel", Role.Administrator, null, null);

    /// <summary>True if the token that was used has the permission Manage accounts.</summary>
    public bool TokenManagesAccounts { get; init; }

    /// <summary>Refuses API tokens without the permission Manage accounts: a thief could create access that outlives them.</summary>
    /// <exception cref="AccessDeniedException">The caller used such a token.</exception>
    public void RequireAccountManagement()
    {
        if (Token is not null && !TokenManagesAccounts)
        {
            throw new AccessDeniedException(true, AccessMessages.PermissionMissing);
        }
    }

    /// <summary>Refuses API tokens: a stolen token must not be able to create another token or grant a permission.</summary>
    /// <exception cref="AccessDeniedException">The caller used a token.</exception>
    public void RequirePerson()
    {
        if (Token is not null)
        {
            throw new AccessDeniedException(true, AccessMessages.PersonRequired);
        }
    }

    /// <summary>The audit log entry for a request that was denied.</summary>
    /// <param name="target">What the request was for.</param>
    /// <param name="needed">The role that the request requires.</param>
    public AuditEntry WasDenied(string target, Role needed) =>
        new()
        {
            User = Name,
            Token = Token,
            From = From,
            Action = "access.denied",
            Target = target,
            Result = AccessMessages.RoleMissing(needed, Role).English,
        };

    /// <summary>The audit log entry for a completed action.</summary>
    /// <param name="action">The action, for example "host.add".</param>
    /// <param name="target">The object of the action, in words that an operator knows.</param>
    /// <param name="before">The previous state without secrets, or null.</param>
    /// <param name="after">The new state without secrets, or null.</param>
    public AuditEntry Did(string action, Message target, Message? before = null, Message? after = null) =>
        Entry(action, target, AuditEntry.Done, before, after);

    /// <summary>The audit log entry for a request that is carried out outside the database. Another entry for the result follows.</summary>
    /// <param name="action">The action, for example "node.uncordon".</param>
    /// <param name="target">The object of the action, in words that an operator knows.</param>
    public AuditEntry Asked(string action, Message target) => Entry(action, target, AuditEntry.AskedFor, null, null);

    /// <summary>The audit log entry for an action that failed.</summary>
    /// <param name="action">The action, for example "node.uncordon".</param>
    /// <param name="target">The object of the action, in words that an operator knows.</param>
    /// <param name="why">The reason, without secrets.</param>
    public AuditEntry Failed(string action, Message target, Message why) =>
        Entry(action, target, AccessMessages.ActionFailed(why), null, null);

    private AuditEntry Entry(string action, Message target, Message result, Message? before, Message? after) =>
        new()
        {
            User = Name,
            Token = Token,
            From = From,
            Action = action,
            Target = target.English,
            Before = before?.English,
            After = after?.English,
            Result = result.English,
        };
}
