using ClusterPanel.Infrastructure.Persistence;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace ClusterPanel.Infrastructure.Deployments;

/// <summary>Removes old logs of deployments, every hour.</summary>
internal sealed class LogRetention(LogLineStore log, IOptions<LogOptions> options, TimeProvider time, ILogger<LogRetention> logger)
    : PeriodicService(Interval, time)
{
    private static readonly TimeSpan Interval = TimeSpan.FromHours(1);

    protected override async Task RunOnceAsync(CancellationToken cancellationToken)
    {
        var days = options.Value.KeepDays;
        if (days > 0 && await log.RemoveOldAsync(Time.GetUtcNow().AddDays(-days), days, cancellationToken) is > 0 and var removed)
        {
            Log.LogsRemoved(logger, removed, days);
        }
    }

    protected override void LogFailure(Exception e) => Log.LogsNotRemoved(logger, e);
}
