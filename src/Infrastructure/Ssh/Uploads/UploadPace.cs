namespace ClusterPanel.Infrastructure.Ssh;

/// <summary>Cancels an upload to a host that receives too little. Otherwise a host could delay a deployment for months.</summary>
/// <param name="window">The time in which the host must receive <see cref="LeastBytes"/>, again and again.</param>
internal sealed class UploadPace(TimeSpan window, TimeProvider time) : IDisposable
{
    // A tenth of what a slow line with 1.5 Mbit/s has, because several hosts can receive the package at the same time.
    private const int LeastBytesPerSecond = 16 * 1024;

    private readonly CancellationTokenSource _stop = new(window, time);
    private long _received;

    /// <summary>What the host must receive in the window.</summary>
    public long LeastBytes { get; } = (long)(LeastBytesPerSecond * window.TotalSeconds);

    /// <summary>Canceled when the host has received too little.</summary>
    public CancellationToken Token => _stop.Token;

    /// <summary>Counts what was sent.</summary>
    public void Sent(int bytes)
    {
        _received += bytes;
        if (_received >= LeastBytes)
        {
            Restart();
        }
    }

    /// <summary>Gives the host the whole window again, for example to store the last part.</summary>
    public void Restart()
    {
        _received = 0;
        _stop.CancelAfter(window);
    }

    /// <inheritdoc/>
    public void Dispose() => _stop.Dispose();
}
