using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Engine;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace ClusterPanel.Infrastructure.Deployments;

/// <summary>Starts the daily tests. The temporary panel of a command starts none, because it would end in the middle of one.</summary>
internal sealed class DailyTestWorker(IServiceScopeFactory scopes, WorkScope work, TimeProvider time, ILogger<DailyTestWorker> logger)
    : PeriodicService(Interval, time)
{
    // One test in each round suffices for 1,440 clusters.
    private static readonly TimeSpan Interval = TimeSpan.FromMinutes(1);

    protected override bool BeginsAtOnce => false;

    protected override async Task RunOnceAsync(CancellationToken cancellationToken)
    {
        if (!work.IsLimited)
        {
            await using var scope = scopes.CreateAsyncScope();
            await scope.ServiceProvider.GetRequiredService<DailyTests>().StartNextAsync(cancellationToken);
        }
    }

    protected override void LogFailure(Exception e) => Log.TestNotStarted(logger, e);
}
