using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.Web.Api;

namespace ClusterPanel.Web.Endpoints;

/// <summary><c>/metrics</c>: what the panel already knows, for Prometheus. A scrape contacts no host, and hastens no reading.</summary>
internal static class MetricsEndpoint
{
    public static void MapMetrics(this IEndpointRouteBuilder endpoints) =>
        endpoints.MapGet(ApiRoutes.Metrics, ScrapeAsync).AddEndpointFilter(NeedsRole.AskAsync);

    private static async Task ScrapeAsync(
        HttpContext context,
        ClusterService clusters,
        ClusterViews views,
        IDeploymentStore deployments,
        TimeProvider time,
        CancellationToken stop
    )
    {
        var gauges = new Gauges();
        gauges.Add("build_info", "Always 1.", 1, ("version", PanelVersion.Current));
        var counts = await deployments.CountAsync(stop);
        foreach (var cluster in (await clusters.ListAsync(stop)).Where(c => c.Status != ClusterStatus.Removed))
        {
            new ClusterMetrics(gauges, cluster, views.Of(cluster.Id), time.GetUtcNow()).Add(s => counts.GetValueOrDefault((cluster.Id, s)));
        }

        await gauges.WriteAsync(context);
    }
}
