using ClusterPanel.Core.Builds;
using ClusterPanel.Web.Api.Contracts;
using Microsoft.AspNetCore.Http.HttpResults;

namespace ClusterPanel.Web.Api;

/// <summary>Builds of packages.</summary>
internal static class BuildsApi
{
    public static void Map(RouteGroupBuilder group)
    {
        group.MapGet("", ListAsync).WithSummary("List the builds of the last three days, oldest first");
        group.MapPost("", StartAsync).WithSummary("Build and register a package in the background");
        group.MapGet("/{id:guid}", GetAsync).WithSummary("Get a build with its progress");
        group.MapPost("/{id:guid}/retry", RetryAsync).WithSummary("Resume a failed build");
        group.MapDelete("/{id:guid}", DeleteAsync).WithSummary("Cancel a build, or remove an ended one from the list");
    }

    private static async Task<Page<BuildAnswer>> ListAsync(
        int? skip,
        int? take,
        BuildService builds,
        CancellationToken cancellationToken
    ) => Page<BuildAnswer>.Of(await builds.ListAsync(cancellationToken), skip, take, ContractMapping.ToContract);

    private static async Task<Accepted<BuildAnswer>> StartAsync(BuildBody body, BuildService builds, CancellationToken cancellationToken)
    {
        var build = await builds.StartAsync(body.ToOrder(), cancellationToken);
        return TypedResults.Accepted($"{ApiRoutes.Root}/packages/builds/{build.Id}", build.ToContract());
    }

    private static async Task<BuildAnswer> GetAsync(Guid id, BuildService builds, CancellationToken cancellationToken) =>
        ContractMapping.ToContract(await builds.GetAsync(id, cancellationToken));

    private static async Task<BuildAnswer> RetryAsync(Guid id, BuildService builds, CancellationToken cancellationToken)
    {
        await builds.RetryAsync(id, cancellationToken);
        return await GetAsync(id, builds, cancellationToken);
    }

    private static async Task<NoContent> DeleteAsync(Guid id, BuildService builds, CancellationToken cancellationToken)
    {
        await builds.DeleteAsync(id, cancellationToken);
        return TypedResults.NoContent();
    }
}
