using ClusterPanel.Core.Access;
using ClusterPanel.Web.Api.Contracts;
using Microsoft.AspNetCore.Http.HttpResults;
using Role = ClusterPanel.Core.Access.Role;

namespace ClusterPanel.Web.Api;

/// <summary>Tokens. They are created only in the browser: a stolen token must not create others.</summary>
internal static class TokensApi
{
    public static void Map(RouteGroupBuilder group)
    {
        group.MapGet("", ListAsync).WithSummary("List your tokens; administrators see all tokens");
        group.MapDelete("/{id:guid}", RevokeAsync).ManagesAccounts("Revoke a token").WithMetadata(new NeedsRole(Role.Viewer));
    }

    private static async Task<Page<TokenAnswer>> ListAsync(
        int? skip,
        int? take,
        TokenService tokens,
        CancellationToken cancellationToken
    ) => Page<TokenAnswer>.Of(await tokens.ListAsync(cancellationToken), skip, take, ContractMapping.ToContract);

    private static async Task<NoContent> RevokeAsync(Guid id, TokenService tokens, CancellationToken cancellationToken)
    {
        await tokens.RevokeAsync(id, cancellationToken);
        return TypedResults.NoContent();
    }
}
