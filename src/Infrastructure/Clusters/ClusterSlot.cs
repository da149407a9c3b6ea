using ClusterPanel.Core.Monitoring;
using ClusterPanel.Core.Pki;

namespace ClusterPanel.Infrastructure.Clusters;

/// <summary>The connection to one cluster. One reader at a time uses it, and it closes after a period without readers.</summary>
internal sealed class ClusterSlot : IAsyncDisposable
{
    private readonly TimeSpan _idleTimeout;
    private readonly ITimer _expiry;

    public ClusterSlot(TimeProvider time, TimeSpan idleTimeout)
    {
        _idleTimeout = idleTimeout;
        _expiry = time.CreateTimer(_ => _ = ExpireAsync(), null, Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
    }

    public SemaphoreSlim Gate { get; } = new(1);

    /// <summary>Read and written inside <see cref="Gate"/> only.</summary>
    public ClusterConnection? Connection { get; set; }

    /// <summary>The last credentials, and their version in the store. Read and written inside <see cref="Gate"/> only.</summary>
    public (string Version, AdminKubeconfig Value)? Kubeconfig { get; set; }

    /// <summary>The last error of each master, or null if it responded. Read and written inside <see cref="Gate"/> only.</summary>
    public Dictionary<string, string?> Errors { get; } = [];

    /// <summary>Shared, because each read logs in to all masters while none responds.</summary>
    public SharedRead<IReadOnlyDictionary<string, IReadOnlyList<string>>> Labels { get; } = new();

    public SharedRead<PodPlacement> Placement { get; } = new();

    /// <summary>Restarts the period after which the connection closes.</summary>
    public void Used() => _expiry.Change(_idleTimeout, Timeout.InfiniteTimeSpan);

    public async Task CloseAsync()
    {
        if (Connection is { } connection)
        {
            Connection = null;
            await connection.DisposeAsync();
        }
    }

    public async ValueTask DisposeAsync()
    {
        await _expiry.DisposeAsync();
        await Gate.WaitAsync();
        await CloseAsync();
        Gate.Dispose();
    }

    private async Task ExpireAsync()
    {
        // A reader that holds the gate restarts the period itself.
        if (await Gate.WaitAsync(TimeSpan.Zero))
        {
            try
            {
                await CloseAsync();
                Kubeconfig = null;
            }
            finally
            {
                Gate.Release();
            }
        }
    }
}
