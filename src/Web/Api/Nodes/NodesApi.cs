using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Clusters;
using Microsoft.AspNetCore.Http.HttpResults;

namespace ClusterPanel.Web.Api;

/// <summary>What takes effect on nodes at once, without a plan. <see cref="Changes.ChangeApi"/> is for changes with a plan.</summary>
internal static class NodesApi
{
    public static void Map(RouteGroupBuilder group)
    {
        group.MapPost("/nodes/{name}/give-up", GiveUpAsync).WithSummary("Remove a lost host from the list of hosts to clean");
        group.MapPost("/nodes/{name}/uncordon", UncordonAsync).WithSummary("Uncordon a node");
        group.MapPost("/nodes/{name}/cordon", CordonAsync).WithSummary("Cordon a node");
    }

    private static async Task<NoContent> GiveUpAsync(Guid id, string name, ClusterService clusters, CancellationToken cancellationToken)
    {
        var cluster = await ClustersApi.RequireAsync(id, clusters, cancellationToken);
        await clusters.GiveUpHostAsync(id, NamedHosts.Left([name], cluster, "name")[0], cancellationToken);
        return TypedResults.NoContent();
    }

    private static async Task<NoContent> UncordonAsync(Guid id, string name, ClusterService clusters, CancellationToken cancellationToken)
    {
        await clusters.UncordonAsync(id, (await RequireAsync(id, name, clusters, cancellationToken)).Node.NodeName, cancellationToken);
        return TypedResults.NoContent();
    }

    private static async Task<NoContent> CordonAsync(Guid id, string name, ClusterService clusters, CancellationToken cancellationToken)
    {
        await clusters.CordonAsync(id, (await RequireAsync(id, name, clusters, cancellationToken)).Node.NodeName, cancellationToken);
        return TypedResults.NoContent();
    }

    public static async Task<(Cluster Cluster, ClusterMember Node)> RequireAsync(
        Guid id,
        string name,
        ClusterService clusters,
        CancellationToken cancellationToken
    )
    {
        var cluster = await ClustersApi.RequireAsync(id, clusters, cancellationToken);
        var host = NamedHosts.Members([name], cluster, "name")[0];
        return (cluster, cluster.Spec.Members.Single(m => m.HostId == host));
    }
}
