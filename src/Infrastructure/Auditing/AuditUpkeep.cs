using ClusterPanel.Infrastructure.Persistence;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace ClusterPanel.Infrastructure.Auditing;

/// <summary>Stores the counted refused requests and removes expired entries of the audit log, every minute.</summary>
internal sealed class AuditUpkeep(AuditStore audit, IOptions<AuditOptions> options, TimeProvider time, ILogger<AuditUpkeep> logger)
    : PeriodicService(Interval, time)
{
    private static readonly TimeSpan Interval = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan ShutdownTimeout = TimeSpan.FromSeconds(5);

    protected override async Task RunOnceAsync(CancellationToken cancellationToken)
    {
        await audit.StoreCountedAsync(cancellationToken);
        var days = options.Value.KeepDays;
        if (days > 0 && await audit.RemoveOldAsync(Time.GetUtcNow().AddDays(-days), cancellationToken) is > 0 and var removed)
        {
            Log.EntriesRemoved(logger, removed, days);
        }
    }

    protected override async Task AfterLastAsync()
    {
        using var timeout = new CancellationTokenSource(ShutdownTimeout, Time);
        await RunOnceAsync(timeout.Token);
    }

    protected override void LogFailure(Exception e) => Log.UpkeepFailed(logger, e);
}
