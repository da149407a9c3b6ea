using ClusterPanel.Core;
using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Clusters;

namespace ClusterPanel.Web.Api.Changes;

/// <summary>The API of a change that is known from the cluster and the request's body.</summary>
/// <typeparam name="TBody">Type of the body.</typeparam>
/// <param name="route">The route below that of the cluster.</param>
/// <param name="summary">Its description for clients.</param>
internal abstract class ChangeApi<TBody>(string route, string summary) : ChangeApi
    where TBody : class, IChangeBody
{
    /// <summary>The role that the route needs, if an Operator's is not enough.</summary>
    protected virtual NeedsRole? Needs => null;

    public sealed override void Map(RouteGroupBuilder group) =>
        group.MapPost(route, PostAsync).WithSummary(summary).WithMetadata(Needs is null ? [] : [Needs]);

    protected abstract ClusterChange Change(Cluster cluster, TBody body);

    private async Task<PlanOrDeployment> PostAsync(
        Guid id,
        TBody body,
        bool? dryRun,
        ClusterService clusters,
        ClusterChangeService changes,
        CancellationToken cancellationToken
    )
    {
        var cluster = await ClustersApi.RequireAsync(id, clusters, cancellationToken);
        if (dryRun != true && body is INamedChangeBody named && named.Name != cluster.Name)
        {
            throw new InvalidInputException("name", ApiMessages.ConfirmationMissing(cluster.Name));
        }

        return await DoAsync(Change(cluster, body), body.PlanHash, dryRun, changes, cancellationToken);
    }
}
