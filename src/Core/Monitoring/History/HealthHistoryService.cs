using ClusterPanel.Core.Access;
using ClusterPanel.Core.Engine;

namespace ClusterPanel.Core.Monitoring;

/// <summary>Reads what happened to a cluster.</summary>
public sealed class HealthHistoryService(IAccess access, IHealthHistoryStore store, IDeploymentStore deployments, TimeProvider time)
{
    private const int MostDeployments = 10_000;

    /// <summary>The health of the last days, oldest first.</summary>
    public async Task<IReadOnlyList<HistoryEntry>> ReadHealthAsync(Guid clusterId, int days, CancellationToken cancellationToken)
    {
        await access.RequireAsync(Role.Viewer, cancellationToken);
        var now = time.GetUtcNow();
        return [.. HistoryEntry.Of(await store.ListAsync(clusterId, now.AddDays(-days), cancellationToken), now)];
    }

    /// <summary>Health and deployments of the last <see cref="HealthPeriod.KeptDays"/> days, newest first.</summary>
    public async Task<IReadOnlyList<HistoryEntry>> ReadAsync(Guid clusterId, CancellationToken cancellationToken)
    {
        var health = await ReadHealthAsync(clusterId, HealthPeriod.KeptDays, cancellationToken);
        var since = time.GetUtcNow().AddDays(-HealthPeriod.KeptDays);
        var changes = (await deployments.ListAsync(clusterId, MostDeployments, cancellationToken)).Select(HistoryEntry.Of);
        return [.. health.Reverse().Concat(changes.Where(c => c.To is null || c.To >= since)).OrderByDescending(e => e.From)];
    }
}
