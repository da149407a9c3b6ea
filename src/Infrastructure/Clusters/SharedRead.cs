namespace ClusterPanel.Infrastructure.Clusters;

/// <summary>A read that every viewer of a cluster can request. One runs at a time, and those who wait for it share the next.</summary>
internal sealed class SharedRead<T>
{
    private int _reads;
    private int _callers;
    private Task<T>? _last;

    private SemaphoreSlim Gate { get; } = new(1);

    /// <summary>Reads, or returns the result of a read that began after this call.</summary>
    public async Task<T> RunAsync(Func<Task<T>> read, CancellationToken cancellationToken)
    {
        Interlocked.Increment(ref _callers);
        try
        {
            return await InTurnAsync(read, cancellationToken);
        }
        finally
        {
            // The result can be large, and no later caller gets it.
            if (Interlocked.Decrement(ref _callers) == 0)
            {
                _last = null;
            }
        }
    }

    private async Task<T> InTurnAsync(Func<Task<T>> read, CancellationToken cancellationToken)
    {
        var before = Volatile.Read(ref _reads);
        await Gate.WaitAsync(cancellationToken);
        try
        {
            var last = _last;
            if (last is null || _reads == before)
            {
                Interlocked.Increment(ref _reads);
                _last = last = read();
            }

            return await last;
        }
        finally
        {
            // The read was canceled with the request that began it.
            if (cancellationToken.IsCancellationRequested)
            {
                _last = null;
            }

            Gate.Release();
        }
    }
}
