using Microsoft.Extensions.Hosting;

namespace ClusterPanel.Infrastructure;

/// <summary>Work that the panel repeats until it stops. No error ends it, not even a cancellation that somebody else has caused.</summary>
/// <param name="interval">The time from one round to the next.</param>
public abstract class PeriodicService(TimeSpan interval, TimeProvider time) : BackgroundService
{
    /// <summary>The clock.</summary>
    protected TimeProvider Time => time;

    /// <summary>The time from one round to the next. A round can change it.</summary>
    protected virtual TimeSpan Period => interval;

    /// <summary>False if the first round waits for one period, so that it does not delay the panel's start.</summary>
    protected virtual bool BeginsAtOnce => true;

    /// <summary>Does one round.</summary>
    protected abstract Task RunOnceAsync(CancellationToken cancellationToken);

    /// <summary>Logs why a round has failed.</summary>
    protected abstract void LogFailure(Exception e);

    /// <summary>Runs when the panel stops. Its services are disposed only afterwards.</summary>
    protected virtual Task AfterLastAsync() => Task.CompletedTask;

    /// <summary>Awaits work, and logs its failure unless the panel is stopping.</summary>
    protected async Task LoggedAsync(Func<Task> work, CancellationToken cancellationToken)
    {
        try
        {
            await work();
        }
        catch (Exception e)
        {
            if (!cancellationToken.IsCancellationRequested)
            {
                LogFailure(e);
            }
        }
    }

    /// <inheritdoc/>
    protected sealed override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        using var timer = new PeriodicTimer(Period, time);
        try
        {
            for (var isDue = BeginsAtOnce; isDue || await timer.WaitForNextTickAsync(stoppingToken); isDue = false)
            {
                await LoggedAsync(() => RunOnceAsync(stoppingToken), stoppingToken);
                if (timer.Period != Period)
                {
                    timer.Period = Period;
                }
            }
        }
        catch (OperationCanceledException) when (stoppingToken.IsCancellationRequested)
        {
            await LoggedAsync(AfterLastAsync, CancellationToken.None);
        }
    }
}
