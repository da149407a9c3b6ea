using System.Diagnostics.CodeAnalysis;
using System.Security.Claims;
using ClusterPanel.Core;
using ClusterPanel.Core.Access;
using Microsoft.AspNetCore.Components.Authorization;
using Microsoft.AspNetCore.Identity;
using Microsoft.Extensions.Options;

namespace ClusterPanel.Web.Accounts;

/// <summary>
/// <see cref="IAccess"/> for a page or a request. The cookie or the token identifies the user. The user's role is read from the database
/// every time.
/// </summary>
internal sealed class CurrentAccess(
    IRights rights,
    AuthenticationStateProvider pages,
    IHttpContextAccessor requests,
    HubCaller hubCaller,
    Delegation delegation,
    IAuditStore audit,
    IOptions<IdentityOptions> identity,
    ConfirmedSessions confirmed,
    PageConfirmation page
) : IAccess
{
    /// <summary>The claim with the ID of the token that was used.</summary>
    public const string TokenClaim = "clusterpanel:token";

    // A page outlives the request that opened it, so the address is stored.
    private readonly string? _from = requests.HttpContext?.Connection.RemoteIpAddress?.ToString();

    public async Task<Actor> RequireAsync(Role role, CancellationToken cancellationToken)
    {
        if (delegation.Actor is { } approver)
        {
            return approver.Role >= role
                ? approver
                : throw new AccessDeniedException(true, SessionMessages.RoleMissing(role, approver.Role));
        }

        var user = await UserAsync();
        var actor =
            user.HasClaim(TokenFile.Claim, "") ? TokenFile.Actor
            : user.FindFirstValue(identity.Value.ClaimsIdentity.UserIdClaimType) is { } id
                ? await rights.FindAsync(
                    id,
                    user.FindFirstValue(identity.Value.ClaimsIdentity.SecurityStampClaimType),
                    Guid.TryParse(user.FindFirstValue(TokenClaim), out var token) ? token : null,
                    cancellationToken
                )
            : null;
        if (actor is null)
        {
            throw new AccessDeniedException(false, SessionMessages.Ended);
        }

        actor = actor with { From = hubCaller.From ?? _from };
        if (actor.Role < role)
        {
            audit.Count(
                actor.WasDenied(
                    hubCaller.User is not null ? "the deployments' hub"
                        : requests.HttpContext?.Request is { } request ? Describe(request)
                        : "a page",
                    role
                )
            );
            throw new AccessDeniedException(true, SessionMessages.RoleMissing(role, actor.Role));
        }

        return actor;
    }

    public async Task ConfirmAsync(Actor actor, Message act, CancellationToken cancellationToken)
    {
        // A program has no password. For changes of accounts, its token needs a permission instead.
        if (actor.Token is not null || confirmed.IsConfirmed(await UserAsync()))
        {
            return;
        }

        if (page.Ask is null || !await page.Ask(act.ToString()))
        {
            throw new AccessDeniedException(true, SessionMessages.PasswordRequired(act));
        }
    }

    // Escaped and truncated, because the audit log stores it, and the denied caller chose it.
    private static string Describe(HttpRequest request)
    {
        const int MaxLength = 200;
        var text = $"{request.Method} {request.Path.ToUriComponent()}";
        return text.Length <= MaxLength ? text : text[..MaxLength] + "…";
    }

    // The provider knows the user of a page. For a plain request there is no page, and the provider throws an exception.
    [SuppressMessage("Usage", "BL0013", Justification = "The user is read for every check, and never kept.")]
    private async Task<ClaimsPrincipal> UserAsync()
    {
        if (hubCaller.User is { } user)
        {
            return user;
        }

        try
        {
            return (await pages.GetAuthenticationStateAsync()).User;
        }
        catch (InvalidOperationException) when (requests.HttpContext is not null)
        {
            return requests.HttpContext.User;
        }
    }
}
