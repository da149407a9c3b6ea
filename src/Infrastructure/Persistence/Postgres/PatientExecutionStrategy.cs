using Microsoft.EntityFrameworkCore.Storage;

namespace ClusterPanel.Infrastructure.Persistence;

/// <summary>
/// Retries while the database is unavailable, because a restart of PostgreSQL or a full disk must not fail a deployment. It retries for
/// longer than <see cref="Core.Engine.Lease.StopAfter"/>. Work under a lease therefore ends because the lease may be lost, and is
/// claimed again later.
/// </summary>
internal sealed class PatientExecutionStrategy(ExecutionStrategyDependencies dependencies)
    : ExecutionStrategy(dependencies, MaxRetries, Pause)
{
    private const int MaxRetries = 60;
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(500);

    protected override bool ShouldRetryOn(Exception exception) => exception.IsPassing();

    // The base class would increase the pauses, which prolongs short outages.
    protected override TimeSpan? GetNextDelay(Exception lastException) => ExceptionsEncountered.Count < MaxRetries ? Pause : null;
}
