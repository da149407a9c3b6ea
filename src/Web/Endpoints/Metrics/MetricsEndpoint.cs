using ClusterPanel.Core.Backups;
using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.Core.Notifications;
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
        IChannelStore channels,
        BackupService backups,
        TimeProvider time,
        CancellationToken cancellationToken
    )
    {
        var gauges = new Gauges();
        gauges.Add("build_info", "Always 1.", 1, ("version", PanelVersion.Current));
        var counts = await deployments.CountAsync(cancellationToken);
        var states = (await backups.ListStatesAsync(cancellationToken)).ToDictionary(s => s.Schedule.ClusterId);
        if (states.GetValueOrDefault(Backup.OfPanel) is { } own)
        {
            gauges.Add("panel_backup_verified", "When a backup of the panel was last read back.", own.VerifiedAt);
            gauges.Add("panel_backup_failed", "1 if the last backup of the panel has failed.", own.Schedule.Problem is not null);
        }

        foreach (var cluster in (await clusters.ListAsync(cancellationToken)).Where(c => c.Status != ClusterStatus.Removed))
        {
            if (states.GetValueOrDefault(cluster.Id) is { } state)
            {
                var name = ("cluster", cluster.Name);
                gauges.Add("backup_verified", "When a backup was last verified.", state.VerifiedAt, name);
                gauges.Add("backup_failed", "1 if the last backup has failed.", state.Failure is not null, name);
                gauges.Add("backup_overdue", "1 if a scheduled backup has not started.", state.IsOverdue(time.GetUtcNow()), name);
            }

            new ClusterMetrics(gauges, cluster, views.Of(cluster.Id), time.GetUtcNow()).Add(s => counts.GetValueOrDefault((cluster.Id, s)));
        }

        foreach (var deliveries in await channels.CountDeliveriesAsync(cancellationToken))
        {
            const string Help = "Stored notifications that have this status now.";
            var channel = ("channel", deliveries.Channel);
            gauges.Add("deliveries", Help, deliveries.Pending, channel, ("status", DeliveryStatus.Pending));
            gauges.Add("deliveries", Help, deliveries.Delivered, channel, ("status", DeliveryStatus.Delivered));
            gauges.Add("deliveries", Help, deliveries.Failed, channel, ("status", DeliveryStatus.Failed));
            gauges.Add("oldest_pending_delivery", "Since when a notification has been pending.", deliveries.OldestPending, channel);
        }

        await gauges.WriteAsync(context);
    }
}
