using System.Security.Claims;
using System.Text.Encodings.Web;
using ClusterPanel.Core.Access;
using ClusterPanel.Web.Accounts;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Identity;
using Microsoft.Extensions.Options;
using Microsoft.Net.Http.Headers;

namespace ClusterPanel.Web.Api;

/// <summary>
/// <c>Authorization: Bearer cpt_…</c>. The hub also accepts the token in the query string, because browsers cannot send headers with a
/// WebSocket.
/// </summary>
internal sealed class TokenAuthentication(
    IOptionsMonitor<AuthenticationSchemeOptions> options,
    ILoggerFactory loggers,
    UrlEncoder encoder,
    ITokenStore tokens,
    TokenFile tokenFile,
    IOptions<IdentityOptions> identity
) : AuthenticationHandler<AuthenticationSchemeOptions>(options, loggers, encoder)
{
    public const string SchemeName = "Bearer";

    /// <summary>The only path that accepts a token in the query string.</summary>
    public const string HubPath = "/hubs/deployments";

    private const string QueryName = "access_token";

    /// <summary>True for paths that accept only tokens. The API's description is also available to signed-in users.</summary>
    public static bool IsAsked(HttpContext context) =>
        ApiRoutes.IsApi(context)
        || IsHub(context)
        || (
            context.Request.Path.StartsWithSegments("/openapi", StringComparison.OrdinalIgnoreCase)
            && context.Request.Headers.Authorization.Count > 0
        );

    public static bool IsHub(HttpContext context) => context.Request.Path.StartsWithSegments(HubPath, StringComparison.OrdinalIgnoreCase);

    protected override async Task<AuthenticateResult> HandleAuthenticateAsync()
    {
        var secret = Secret();
        if (secret is null)
        {
            return AuthenticateResult.NoResult();
        }

        if (tokenFile.Accepts(secret))
        {
            return AuthenticateResult.Success(new(new(new ClaimsIdentity([new Claim(TokenFile.Claim, "")], SchemeName)), SchemeName));
        }

        if (
            !secret.StartsWith(TokenService.Prefix, StringComparison.Ordinal)
            || await tokens.FindAsync(TokenService.HashOf(secret), Context.RequestAborted) is not { } token
            || token.ExpiresAt <= TimeProvider.GetUtcNow()
        )
        {
            return AuthenticateResult.Fail(ApiMessages.TokenInvalid.English);
        }

        var claims = new ClaimsIdentity(SchemeName);
        claims.AddClaim(new Claim(identity.Value.ClaimsIdentity.UserIdClaimType, token.UserId));
        claims.AddClaim(new Claim(CurrentAccess.TokenClaim, token.Id.ToString()));
        return AuthenticateResult.Success(new AuthenticationTicket(new ClaimsPrincipal(claims), SchemeName));
    }

    private string? Secret()
    {
        const string Scheme = SchemeName + " ";
        if (Request.Headers[HeaderNames.Authorization].ToString() is { Length: > 0 } header)
        {
            return header.StartsWith(Scheme, StringComparison.OrdinalIgnoreCase) ? header[Scheme.Length..].Trim() : null;
        }

        return IsHub(Context) && Request.Query[QueryName].ToString() is { Length: > 0 } query ? query : null;
    }
}
