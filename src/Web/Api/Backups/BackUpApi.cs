using ClusterPanel.Core.Changes;

namespace ClusterPanel.Web.Api.Changes;

/// <summary>A backup to the target of the cluster's schedule.</summary>
/// <param name="PlanHash">hash from a dry run. A backup changes nothing in the cluster, so it also starts without one.</param>
internal sealed record NewBackup(string? PlanHash) : IChangeBody;

internal sealed class BackUpApi : ChangeApi
{
    public override void Map(RouteGroupBuilder group) =>
        group.MapPost("/backups", PostAsync).WithSummary("Back up the cluster and verify the backup, which gets the deployment's ID");

    private static async Task<PlanOrDeployment> PostAsync(
        Guid id,
        NewBackup body,
        bool? dryRun,
        ClusterService clusters,
        ClusterChangeService changes,
        CancellationToken cancellationToken
    )
    {
        await ClustersApi.RequireAsync(id, clusters, cancellationToken);
        return dryRun != true && body.PlanHash is null
            ? DeploymentsApi.Accepted(await changes.BackUpAsync(id, cancellationToken))
            : await DoAsync(new BackUpCluster(id), body.PlanHash, dryRun, changes, cancellationToken);
    }
}
