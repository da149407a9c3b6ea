using Microsoft.Extensions.Logging;

namespace ClusterPanel.Infrastructure.Clusters;

/// <summary>A reading that is repeated at an interval and never runs twice at once.</summary>
internal sealed class PeriodicReading(ILogger logger)
{
    private Task _last = Task.CompletedTask;
    private volatile bool _isRequested;
    private volatile bool _isOutdated;

    /// <summary>When the last reading began.</summary>
    public DateTimeOffset Began { get; private set; }

    public bool IsRunning => !_last.IsCompleted;

    /// <summary>True if something has happened since then.</summary>
    public bool IsOutdated => _isOutdated;

    /// <summary>The next reading waits neither for its interval nor for its turn.</summary>
    public void Request() => _isRequested = true;

    /// <summary>The next reading waits only for its turn. One fault of the network can outdate the readings of all clusters.</summary>
    public void Outdate() => _isOutdated = true;

    /// <summary>True if a reading should begin now.</summary>
    /// <param name="now">The current time.</param>
    /// <param name="every">The interval. A tick that comes a moment too early counts.</param>
    /// <param name="pace">Where it waits for its turn, or null.</param>
    /// <param name="hosts">The number of hosts that it needs.</param>
    public bool IsDue(DateTimeOffset now, TimeSpan every, ReadingPace? pace = null, int hosts = 1) =>
        !IsRunning
        && (
            _isRequested
            || ((_isOutdated || (now - Began).Duration() > every - ClusterWatch.Tick / 2) && pace?.TryBegin(now, hosts) != false)
        );

    public void Begin(DateTimeOffset now, Func<CancellationToken, Task> read, CancellationToken cancellationToken)
    {
        (_isRequested, _isOutdated, Began) = (false, false, now);
        _last = RunAsync(read, cancellationToken);
    }

    private async Task RunAsync(Func<CancellationToken, Task> read, CancellationToken cancellationToken)
    {
        try
        {
            await read(cancellationToken);
        }
        catch (Exception e) when (!cancellationToken.IsCancellationRequested)
        {
            Log.WatchFailed(logger, e);
        }
    }
}
