using ClusterPanel.Web.Accounts;
using ClusterPanel.Web.Api.Contracts;

namespace ClusterPanel.Web.Api;

/// <summary>Creates the first administrator with the one-time code that the panel prints at startup.</summary>
internal static class SetupApi
{
    /// <summary>The first administrator.</summary>
    /// <param name="Code">The setup code.</param>
    /// <param name="UserName">User name of the administrator.</param>
    /// <param name="Password">At least 12 characters.</param>
    internal sealed record SetUp(string? Code, string? UserName, string? Password)
    {
        /// <summary>Does not contain the password.</summary>
        public override string ToString() => nameof(SetUp);
    }

    public static void Map(RouteGroupBuilder api) =>
        api.MapPost("/setup", SetUpAsync)
            .AllowAnonymous()
            .WithTags("Setup")
            .WithSummary("Create the first administrator, with a token for 30 days");

    private static async Task<FirstToken> SetUpAsync(SetUp body, FirstRun firstRun, HttpContext http, CancellationToken cancellationToken)
    {
        var (token, expires) = await firstRun.CreateAdministratorWithTokenAsync(
            body.Code ?? "",
            body.UserName ?? "",
            body.Password ?? "",
            http.Connection.RemoteIpAddress?.ToString(),
            cancellationToken
        );
        return new FirstToken(token, expires);
    }
}
