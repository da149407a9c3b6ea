using ClusterPanel.Core.Monitoring;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace ClusterPanel.Infrastructure.Clusters;

/// <summary>Runs the <see cref="HealthRecorder"/>, and removes old periods every hour.</summary>
internal sealed class HealthRecording(IHealthHistoryStore store, ClusterViews views, TimeProvider time, ILogger<HealthRecording> logger)
    : BackgroundService
{
    // A database that is unavailable must not delay the panel's stop. The periods then end at their last confirmation.
    private static readonly TimeSpan StopTimeout = TimeSpan.FromSeconds(2);

    private readonly HealthRecorder _recorder = new(store, views, time);
    private DateTimeOffset _nextRemoval = time.GetUtcNow().AddMinutes(1);

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        using var timer = new PeriodicTimer(TimeSpan.FromSeconds(1), time);
        try
        {
            while (await timer.WaitForNextTickAsync(stoppingToken))
            {
                await LogFailureAsync(RecordAsync(stoppingToken));
            }
        }
        finally
        {
            using var timeout = new CancellationTokenSource(StopTimeout, time);
            await LogFailureAsync(_recorder.StopAsync(timeout.Token));
        }
    }

    private async Task RecordAsync(CancellationToken stop)
    {
        await _recorder.RecordAsync(stop);
        if (time.GetUtcNow() is var now && now >= _nextRemoval)
        {
            _nextRemoval = now.AddHours(1);
            await store.RemoveOldAsync(now.AddDays(-HealthPeriod.KeptDays), stop);
        }
    }

    private async Task LogFailureAsync(Task work)
    {
        try
        {
            await work;
        }
        catch (Exception e) when (e is not OperationCanceledException)
        {
            Log.HistoryNotWritten(logger, e);
        }
    }
}
