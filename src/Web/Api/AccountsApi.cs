using ClusterPanel.Core;
using ClusterPanel.Core.Access;
using ClusterPanel.Web.Api.Contracts;
using Microsoft.AspNetCore.Http.HttpResults;
using Role = ClusterPanel.Core.Access.Role;

namespace ClusterPanel.Web.Api;

/// <summary>Accounts and their roles.</summary>
internal static class AccountsApi
{
    public static void Map(RouteGroupBuilder group)
    {
        group.MapGet("", ListAsync).WithSummary("List accounts, by name");
        group.MapPost("", AddAsync).ManagesAccounts("Add an account");
        group.MapPut("/{id}", ChangeAsync).ManagesAccounts("Change the role of an account, and block or unblock it");
        group.MapPost("/{id}/password", SetPasswordAsync).ManagesAccounts("Set a password and disable two-factor authentication");
        group
            .MapPost("/{id}/sign-out-everywhere", SignOutAsync)
            .ManagesAccounts("Sign an account out everywhere and revoke its tokens")
            .WithMetadata(new NeedsRole(Role.Viewer));
        group.MapDelete("/{id}", DeleteAsync).ManagesAccounts("Delete an account");
    }

    /// <summary>Checks the token's permission before the handler checks the fields. The services check again.</summary>
    public static RouteHandlerBuilder ManagesAccounts(this RouteHandlerBuilder route, string summary) =>
        route
            .WithSummary($"{summary}; requires the permission Manage accounts")
            .AddEndpointFilter(
                async (context, next) =>
                {
                    var access = context.HttpContext.RequestServices.GetRequiredService<IAccess>();
                    (await access.RequireAsync(Role.Viewer, context.HttpContext.RequestAborted)).RequireAccountManagement();
                    return await next(context);
                }
            );

    private static async Task<Page<Contracts.UserAccount>> ListAsync(
        int? skip,
        int? take,
        AccountService accounts,
        CancellationToken cancellationToken
    ) => Page<Contracts.UserAccount>.Of(await accounts.ListAsync(cancellationToken), skip, take, ContractMapping.ToContract);

    private static async Task<Created> AddAsync(AddAccount body, AccountService accounts, CancellationToken cancellationToken)
    {
        await accounts.AddAsync(body.UserName ?? "", body.Password ?? "", RoleOf(body.Role), cancellationToken);
        return TypedResults.Created($"{ApiRoutes.Root}/accounts");
    }

    private static async Task<NoContent> ChangeAsync(
        string id,
        ChangeAccount body,
        AccountService accounts,
        CancellationToken cancellationToken
    )
    {
        if (body is { Role: null, Blocked: null })
        {
            throw new InvalidInputException("role", ApiMessages.AccountChangeEmpty);
        }

        await accounts.ChangeAsync(id, body.Role?.ToCore(), body.Blocked, cancellationToken);
        return TypedResults.NoContent();
    }

    private static async Task<NoContent> SetPasswordAsync(
        string id,
        NewPassword body,
        AccountService accounts,
        CancellationToken cancellationToken
    )
    {
        await accounts.SetPasswordAsync(id, body.Password ?? "", cancellationToken);
        return TypedResults.NoContent();
    }

    private static async Task<NoContent> SignOutAsync(string id, AccountService accounts, CancellationToken cancellationToken)
    {
        await accounts.SignOutEverywhereAsync(id, cancellationToken);
        return TypedResults.NoContent();
    }

    private static async Task<NoContent> DeleteAsync(string id, AccountService accounts, CancellationToken cancellationToken)
    {
        await accounts.DeleteAsync(id, cancellationToken);
        return TypedResults.NoContent();
    }

    private static Role RoleOf(Contracts.Role? role) =>
        role?.ToCore() ?? throw new InvalidInputException("role", ApiMessages.RoleUnknown(Enum.GetNames<Contracts.Role>()));
}
