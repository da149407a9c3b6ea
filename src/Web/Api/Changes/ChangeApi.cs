// What the route of a change returns: the plan if dryRun=true, otherwise the deployment.
global using PlanOrDeployment = Microsoft.AspNetCore.Http.HttpResults.Results<
    Microsoft.AspNetCore.Http.HttpResults.Ok<ClusterPanel.Web.Api.Contracts.PlanAnswer>,
    Microsoft.AspNetCore.Http.HttpResults.Accepted<ClusterPanel.Web.Api.Contracts.DeploymentAnswer>
>;
using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Steps;
using ClusterPanel.Web.Api.Contracts;

namespace ClusterPanel.Web.Api.Changes;

/// <summary>
/// The API of one kind of change. Clients request the plan with dryRun=true, then send its hash to start the change.
/// <see cref="ApiRoutes"/> finds every class that derives from this one, as Blazor finds pages.
/// </summary>
internal abstract class ChangeApi
{
    /// <summary>Adds the routes to those of a cluster.</summary>
    public abstract void Map(RouteGroupBuilder group);

    /// <summary>Returns the plan of a change, or starts the change.</summary>
    protected static async Task<PlanOrDeployment> DoAsync(
        ClusterChange change,
        string? hash,
        bool? dryRun,
        ClusterChangeService changes,
        CancellationToken cancellationToken
    ) =>
        dryRun == true
            ? TypedResults.Ok(PlanAnswer.Of(await changes.PreviewAsync(change, cancellationToken), change.ClusterId))
            : DeploymentsApi.Accepted(await changes.StartAsync(change, ClustersApi.PlanHash(hash), cancellationToken));

    /// <summary>
    /// Does the same for a change in which hosts join the cluster. If the client accepts warnings, it starts only after preflight.
    /// </summary>
    protected static async Task<PlanOrDeployment> JoinAsync(
        ClusterChange change,
        ClusterRequest joining,
        string? hash,
        IReadOnlyList<string>? accepted,
        bool? dryRun,
        ClusterChangeService changes,
        ClusterResolver resolver,
        CancellationToken cancellationToken
    )
    {
        if (dryRun != true && accepted is not null)
        {
            // Without a hash, the panel refuses the request before it connects to a host.
            ClustersApi.PlanHash(hash);
            var source = $"POST {ApiRoutes.Root}/clusters/{change.ClusterId}/{(change is RestoreCluster ? "restore" : "nodes")}/preflight";
            change = change with { AcceptedWarnings = await resolver.AcceptAsync(joining, accepted, source, cancellationToken) };
        }

        return await DoAsync(change, hash, dryRun, changes, cancellationToken);
    }

    /// <summary>The options of a drain, with the default timeout if the client sends none.</summary>
    protected static DrainOptions Drain(int? minutes, bool force) => new(minutes ?? new DrainOptions().Minutes, force);
}
