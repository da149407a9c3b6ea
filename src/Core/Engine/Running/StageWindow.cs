using System.Collections.Concurrent;

namespace ClusterPanel.Core.Engine;

/// <summary>Limits how many hosts a stage works on at once, and keeps its failures.</summary>
internal sealed class StageWindow(Stage stage) : IDisposable
{
    private readonly SemaphoreSlim _slots = new(stage.Width, stage.Width);
    private readonly SemaphoreSlim? _wave = stage.Wave is { } hosts ? new SemaphoreSlim(hosts, hosts) : null;
    private readonly ConcurrentDictionary<Guid, Message> _failures = new();

    public Stage Stage => stage;

    /// <summary>Why the first failed host in the plan's order failed, or null.</summary>
    public Message? Failure => stage.Hosts.Select(h => _failures.GetValueOrDefault(h.Member.HostId)).FirstOrDefault(f => f is not null);

    /// <summary>
    /// True if no other host may start. After a failure, this applies to stages that work on one host at a time, such as joining masters.
    /// </summary>
    public bool IsClosed => stage.Width == 1 && !_failures.IsEmpty;

    public StageHost? Find(Guid host) => stage.Hosts.FirstOrDefault(h => h.Member.HostId == host);

    public void Fail(Guid host, Message reason) => _failures[host] = reason;

    public void ClearFailure(Guid host) => _failures.TryRemove(host, out _);

    public Task EnterAsync(CancellationToken cancellationToken) => _slots.WaitAsync(cancellationToken);

    public void Leave() => _slots.Release();

    /// <summary>Waits until another host may go through the group that begins with this stage.</summary>
    public Task EnterWaveAsync(CancellationToken cancellationToken) => _wave?.WaitAsync(cancellationToken) ?? Task.CompletedTask;

    public void LeaveWave() => _wave?.Release();

    public void Dispose()
    {
        _slots.Dispose();
        _wave?.Dispose();
    }
}
