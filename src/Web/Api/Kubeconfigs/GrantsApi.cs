using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Pki;
using ClusterPanel.Web.Api.Contracts;
using Microsoft.AspNetCore.Http.HttpResults;

namespace ClusterPanel.Web.Api;

/// <summary>The roles that accounts have in some namespaces of a cluster.</summary>
internal static class GrantsApi
{
    public static void Map(RouteGroupBuilder group)
    {
        var administrator = new NeedsRole(Core.Access.Role.Administrator);
        group
            .MapGet("/{id:guid}/grants", ListAsync)
            .WithSummary("List the grants of a cluster; only an Administrator sees those of others");
        group
            .MapPut("/{id:guid}/grants/{account}", SaveAsync)
            .WithSummary("Grant an account view or edit in namespaces; kubeconfigs that exceed the new grant are revoked")
            .WithMetadata(administrator);
        group
            .MapDelete("/{id:guid}/grants/{account}", DeleteAsync)
            .WithSummary("Remove a grant, and revoke its kubeconfigs")
            .WithMetadata(administrator);
    }

    private static async Task<Page<GrantAnswer>> ListAsync(
        Guid id,
        int? skip,
        int? take,
        ClusterService clusters,
        GrantService grants,
        CancellationToken cancellationToken
    )
    {
        var cluster = await ClustersApi.RequireAsync(id, clusters, cancellationToken);
        return Page<GrantAnswer>.Of(await grants.ListAsync(cluster.Id, cancellationToken), skip, take, GrantAnswer.Of);
    }

    private static async Task<GrantAnswer> SaveAsync(
        Guid id,
        string account,
        GrantBody body,
        ClusterService clusters,
        GrantService grants,
        CancellationToken cancellationToken
    )
    {
        var cluster = await ClustersApi.RequireAsync(id, clusters, cancellationToken);
        var role = body.Role is null ? KubernetesRole.View : KubeconfigsApi.RoleOf(body.Role);
        return GrantAnswer.Of(
            await grants.SaveAsync(cluster, account, role, body.Namespaces ?? [], body.EnforceBaseline == true, cancellationToken)
        );
    }

    private static async Task<NoContent> DeleteAsync(
        Guid id,
        string account,
        ClusterService clusters,
        GrantService grants,
        CancellationToken cancellationToken
    )
    {
        await grants.DeleteAsync(await ClustersApi.RequireAsync(id, clusters, cancellationToken), account, cancellationToken);
        return TypedResults.NoContent();
    }
}
