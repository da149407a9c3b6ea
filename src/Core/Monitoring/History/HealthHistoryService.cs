using ClusterPanel.Core.Access;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;

namespace ClusterPanel.Core.Monitoring;

/// <summary>Reads what happened to a cluster.</summary>
public sealed class HealthHistoryService(IAccess access, IHealthHistoryStore store, IDeploymentStore deployments, TimeProvider time)
{
    private const int MaxDeployments = 10_000;

    /// <summary>The health of the last days, oldest first.</summary>
    public async Task<IReadOnlyList<HistoryEntry>> ReadHealthAsync(Cluster cluster, int days, CancellationToken cancellationToken)
    {
        await access.RequireAsync(Role.Viewer, cancellationToken);
        var now = time.GetUtcNow();
        var since = now.AddDays(-days);
        var entries = HistoryEntry.Of(await store.ListAsync(cluster.Id, since, cancellationToken), now);

        // After a reset, there is no health to know.
        return [.. entries.Where(e => e.To is null ? cluster.Status == ClusterStatus.Ready : e.To >= since)];
    }

    /// <summary>Health and deployments of the last <see cref="HealthPeriod.KeptDays"/> days, newest first.</summary>
    public async Task<IReadOnlyList<HistoryEntry>> ReadAsync(Cluster cluster, CancellationToken cancellationToken)
    {
        var health = await ReadHealthAsync(cluster, HealthPeriod.KeptDays, cancellationToken);
        var since = time.GetUtcNow().AddDays(-HealthPeriod.KeptDays);
        var changes = (await deployments.ListAsync(cluster.Id, MaxDeployments, cancellationToken)).Select(HistoryEntry.Of);
        return [.. health.Reverse().Concat(changes.Where(c => c.To is null || c.To >= since)).OrderByDescending(e => e.From)];
    }
}
