using ClusterPanel.Core.Monitoring;
using Microsoft.Extensions.Logging;

namespace ClusterPanel.Infrastructure.Clusters;

/// <summary>Runs the <see cref="HealthRecorder"/>, and removes old periods every hour.</summary>
internal sealed class HealthRecording(IHealthHistoryStore store, ClusterViews views, TimeProvider time, ILogger<HealthRecording> logger)
    : PeriodicService(TimeSpan.FromSeconds(1), time)
{
    // A database that is unavailable must not delay the panel's stop. The periods then end at their last confirmation.
    private static readonly TimeSpan StopTimeout = TimeSpan.FromSeconds(2);

    private readonly HealthRecorder _recorder = new(store, views, time);
    private DateTimeOffset _nextRemoval = time.GetUtcNow().AddMinutes(1);

    protected override bool BeginsAtOnce => false;

    protected override async Task AfterLastAsync()
    {
        using var timeout = new CancellationTokenSource(StopTimeout, Time);
        await _recorder.StopAsync(timeout.Token);
    }

    protected override void LogFailure(Exception e) => Log.HistoryNotWritten(logger, e);

    protected override async Task RunOnceAsync(CancellationToken cancellationToken)
    {
        await _recorder.RecordAsync(cancellationToken);
        if (Time.GetUtcNow() is var now && now >= _nextRemoval)
        {
            _nextRemoval = now.AddHours(1);
            await store.RemoveOldAsync(now.AddDays(-HealthPeriod.KeptDays), cancellationToken);
        }
    }
}
