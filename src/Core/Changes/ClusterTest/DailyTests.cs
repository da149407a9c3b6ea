using System.Security.Cryptography;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Monitoring;

namespace ClusterPanel.Core.Changes;

/// <summary>Starts the tests of clusters that are due, so that a latent failure is found before a remedy meets it.</summary>
public sealed class DailyTests(
    IClusterStore clusters,
    IDeploymentStore deployments,
    ClusterViews views,
    ClusterChangeService changes,
    TimeProvider time
)
{
    private static readonly TimeSpan Day = TimeSpan.FromDays(1);

    /// <summary>Starts at most one test, because the tests share the panel's cores. Any number of panels can call it at once.</summary>
    public async Task StartNextAsync(CancellationToken cancellationToken)
    {
        var now = time.GetUtcNow();
        foreach (var cluster in await clusters.ListAsync(cancellationToken))
        {
            if (!IsSettled(cluster, views.Of(cluster.Id), now))
            {
                continue;
            }

            // Every panel computes the same ID, so the database accepts one test an hour. One that a remedy has stopped waits that long.
            var hour = BitConverter.GetBytes(now.UtcTicks / TimeSpan.TicksPerHour);
            var id = new Guid(SHA256.HashData([.. cluster.Id.ToByteArray(), .. "test"u8, .. hour])[..16]);
            var last = await deployments.FindLastTestAsync(cluster.Id, cancellationToken);
            var isDue = last is null || (now - last.CreatedAt).Duration() >= Day;
            if (isDue && await deployments.FindAsync(id, cancellationToken) is null && await TryStartAsync(cluster, id, cancellationToken))
            {
                return;
            }
        }
    }

    /// <summary>True if nobody works on the cluster, and no node has a known failure, which the test would only report again.</summary>
    internal static bool IsSettled(Cluster cluster, ClusterView view, DateTimeOffset now)
    {
        // A cluster without a deployment was only imported, and its hosts can belong to another panel.
        if (
            cluster is not { Status: ClusterStatus.Ready, SkipsDailyTest: false, Spec: { Adopted: null, IsSimulator: false } }
            || view.Deployment?.Deployment is not { } current
        )
        {
            return false;
        }

        var isWorkedOn = !current.IsFinished || current.IsHalfway || current is { Status: DeploymentStatus.Waiting, StartedAt: not null };
        var isDrained = current.Kind == DeploymentKind.MaintainNodes && view.State?.Nodes.Any(n => !n.Schedulable) == true;
        var works =
            view.Report.Level is HealthLevel.Healthy or HealthLevel.Degraded
            && view.Health is { Unreachable.Count: 0 }
            && view.Report.Findings.All(f => f.Level == HealthLevel.Healthy || f.HostId is null);
        return works && !isWorkedOn && !isDrained && now - cluster.CreatedAt >= Day;
    }

    private async Task<bool> TryStartAsync(Cluster cluster, Guid id, CancellationToken cancellationToken)
    {
        try
        {
            await changes.StartAsPanelAsync(new TestCluster(cluster.Id), id, cancellationToken);
            return true;
        }
        catch (ConflictException)
        {
            // Another deployment has just begun, or the cluster does not respond. The test stays due.
            return false;
        }
    }
}
