using ClusterPanel.Core;
using ClusterPanel.Core.Changes;
using ClusterPanel.Web.Api.Contracts;

namespace ClusterPanel.Web.Api;

/// <summary>The switch of a cluster's daily test.</summary>
internal static class DailyTestApi
{
    public static void Map(RouteGroupBuilder group)
    {
        group.MapGet("/{id:guid}/test/daily", ReadAsync).WithSummary("Get whether the panel tests the cluster daily, and its last test");
        group.MapPut("/{id:guid}/test/daily", SaveAsync).WithSummary("Switch the daily test on or off");
    }

    private static async Task<DailyTestAnswer> ReadAsync(Guid id, ClusterService clusters, CancellationToken cancellationToken)
    {
        var cluster = await ClustersApi.RequireAsync(id, clusters, cancellationToken);
        return new(!cluster.SkipsDailyTest, (await clusters.FindLastTestAsync(id, cancellationToken))?.Id);
    }

    private static async Task<DailyTestAnswer> SaveAsync(
        Guid id,
        DailyTestBody body,
        ClusterService clusters,
        CancellationToken cancellationToken
    )
    {
        var cluster = await ClustersApi.RequireAsync(id, clusters, cancellationToken);
        var enabled = body.Enabled ?? throw new InvalidInputException("enabled", ApiMessages.EnabledMissing);
        await clusters.SetDailyTestAsync(cluster.Id, enabled, cancellationToken);
        return await ReadAsync(id, clusters, cancellationToken);
    }
}
