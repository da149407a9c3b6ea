using System.Text;
using ClusterPanel.Core;
using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Pki;
using ClusterPanel.Web.Api.Contracts;
using Microsoft.AspNetCore.Http.HttpResults;

namespace ClusterPanel.Web.Api;

/// <summary>The kubeconfigs of a cluster: its administrator's, and personal ones.</summary>
internal static class KubeconfigsApi
{
    public static void Map(RouteGroupBuilder group)
    {
        group
            .MapGet("/{id:guid}/kubeconfig", DownloadAsync)
            .WithSummary("Get the admin kubeconfig for an address of the API server")
            .Produces<string>(StatusCodes.Status200OK, "application/yaml")
            .WithMetadata(new NeedsRole(Core.Access.Role.Administrator));
        group
            .MapDelete("/{id:guid}/kubeconfig", ForgetAsync)
            .WithSummary("Discard the stored CA after it was replaced on purpose; renew admin.conf afterwards")
            .WithMetadata(new NeedsRole(Core.Access.Role.Administrator));
        group.MapGet("/{id:guid}/kubeconfigs", ListAsync).WithSummary("List the personal kubeconfigs that have not expired");
        group
            .MapPost("/{id:guid}/kubeconfigs", IssueAsync)
            .WithSummary("Issue a personal kubeconfig to yourself; it is shown once, and a Viewer needs a grant")
            .WithMetadata(new NeedsRole(Core.Access.Role.Viewer));
        group
            .MapDelete("/{id:guid}/kubeconfigs/{kubeconfigId:guid}", RevokeAsync)
            .WithSummary("Revoke a personal kubeconfig; that of somebody else needs an Administrator")
            .WithMetadata(new NeedsRole(Core.Access.Role.Viewer));
    }

    /// <summary>The role with this name in Kubernetes.</summary>
    public static KubernetesRole RoleOf(string name)
    {
        var roles = Enum.GetValues<KubernetesRole>().ToDictionary(PersonalKubeconfig.NameOf);
        return roles.TryGetValue(name, out var role)
            ? role
            : throw new InvalidInputException("role", ApiMessages.KubernetesRoleUnknown(string.Join(", ", roles.Keys)));
    }

    private static async Task<IResult> DownloadAsync(
        Guid id,
        string? server,
        ClusterService clusters,
        AdminKubeconfigService kubeconfigs,
        HttpResponse response,
        CancellationToken cancellationToken
    )
    {
        var cluster = await ClustersApi.RequireAsync(id, clusters, cancellationToken);
        response.Headers.CacheControl = "no-store";
        return server is null && KubeconfigServers.Of(cluster).Count == 0
            ? throw new ConflictException(ApiMessages.ClusterReset(cluster.Name))
            : Results.Text(await kubeconfigs.DownloadAsync(cluster, server, cancellationToken), "application/yaml", Encoding.UTF8);
    }

    private static async Task<NoContent> ForgetAsync(
        Guid id,
        ClusterService clusters,
        AdminKubeconfigService admin,
        CancellationToken cancellationToken
    )
    {
        await admin.ForgetAsync((await ClustersApi.RequireAsync(id, clusters, cancellationToken)).Id, cancellationToken);
        return TypedResults.NoContent();
    }

    private static async Task<Page<KubeconfigAnswer>> ListAsync(
        Guid id,
        int? skip,
        int? take,
        ClusterService clusters,
        PersonalKubeconfigService kubeconfigs,
        CancellationToken cancellationToken
    )
    {
        var cluster = await ClustersApi.RequireAsync(id, clusters, cancellationToken);
        return Page<KubeconfigAnswer>.Of(await kubeconfigs.ListAsync(cluster.Id, cancellationToken), skip, take, KubeconfigAnswer.Of);
    }

    private static async Task<KubeconfigAnswer> IssueAsync(
        Guid id,
        KubeconfigBody body,
        ClusterService clusters,
        PersonalKubeconfigService kubeconfigs,
        HttpResponse response,
        CancellationToken cancellationToken
    )
    {
        var cluster = await ClustersApi.RequireAsync(id, clusters, cancellationToken);
        var request = new KubeconfigRequest(
            body.Role is null ? null : RoleOf(body.Role),
            body.Days ?? PersonalKubeconfig.DefaultDays,
            body.Server,
            body.Namespaces
        );
        var (issued, text) = await kubeconfigs.IssueAsync(cluster, request, cancellationToken);
        response.Headers.CacheControl = "no-store";
        return KubeconfigAnswer.Of(issued) with { Kubeconfig = text };
    }

    private static async Task<KubeconfigAnswer> RevokeAsync(
        Guid id,
        Guid kubeconfigId,
        ClusterService clusters,
        PersonalKubeconfigService kubeconfigs,
        CancellationToken cancellationToken
    ) =>
        KubeconfigAnswer.Of(
            await kubeconfigs.RevokeAsync(await ClustersApi.RequireAsync(id, clusters, cancellationToken), kubeconfigId, cancellationToken)
        );
}
