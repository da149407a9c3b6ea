namespace ClusterPanel.Infrastructure.Ssh;

/// <summary>
/// Makes up for threads of the pool that SSH.NET blocks. Above its minimum, the pool adds only about two a second, and all other work of
/// the panel would wait for them. A minimum in the runtime's configuration would prevent this.
/// </summary>
internal sealed class PoolThreads : IDisposable
{
    private static readonly Lock Changing = new();
    private int _count;

    /// <summary>Raises the pool's minimum until this is disposed.</summary>
    public PoolThreads(int count) => Add(_count = count);

    public void Dispose() => Add(-Interlocked.Exchange(ref _count, 0));

    private static void Add(int count)
    {
        lock (Changing)
        {
            ThreadPool.GetMinThreads(out var workers, out var others);
            ThreadPool.SetMinThreads(workers + count, others);
        }
    }
}
