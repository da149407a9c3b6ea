namespace ClusterPanel.Core.Monitoring;

/// <summary>Stores the periods of health. They are removed with their cluster.</summary>
public interface IHealthHistoryStore
{
    /// <summary>The latest period of each cluster that has one.</summary>
    Task<IReadOnlyList<HealthPeriod>> ListLatestAsync(CancellationToken cancellationToken);

    /// <summary>A cluster's periods, oldest first, from the last one that had begun at a time.</summary>
    Task<IReadOnlyList<HealthPeriod>> ListAsync(Guid clusterId, DateTimeOffset since, CancellationToken cancellationToken);

    /// <summary>Adds a cluster's next period. Does nothing if another panel was faster, or the cluster was removed.</summary>
    /// <param name="period">The new period.</param>
    /// <param name="previous">The latest period so far, with its end as <see cref="HealthPeriod.ConfirmedAt"/>, or null.</param>
    Task AddAsync(HealthPeriod period, HealthPeriod? previous, CancellationToken cancellationToken);

    /// <summary>Confirms periods and sets their writer. Skips those that are no longer the latest.</summary>
    Task ConfirmAsync(IReadOnlyList<long> ids, Guid? writer, DateTimeOffset now, CancellationToken cancellationToken);

    /// <summary>Removes the periods that ended before a time.</summary>
    Task RemoveOldAsync(DateTimeOffset before, CancellationToken cancellationToken);
}
