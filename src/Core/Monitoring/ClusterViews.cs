using System.Collections.Concurrent;

namespace ClusterPanel.Core.Monitoring;

/// <summary>The last known state of every cluster, in this process's memory. A background service updates it.</summary>
public sealed class ClusterViews
{
    private readonly ConcurrentDictionary<Guid, ClusterView> _views = new();
    private readonly ConcurrentDictionary<Guid, bool> _requested = new();
    private readonly ConcurrentDictionary<Guid, bool> _shown = new();
    private TaskCompletionSource _changed = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>The health of every cluster that has a view.</summary>
    public IEnumerable<(Guid ClusterId, HealthReport Report)> Reports => _views.Select(v => (v.Key, v.Value.Report));

    /// <summary>The last view of a cluster.</summary>
    public ClusterView Of(Guid clusterId) => _views.GetValueOrDefault(clusterId, ClusterView.Nothing);

    /// <summary>The last view of a cluster, for a user who looks at it. The panel then reads this cluster before others.</summary>
    public ClusterView Show(Guid clusterId)
    {
        _shown[clusterId] = true;
        return Of(clusterId);
    }

    /// <summary>Returns and resets whether a user looked at the cluster.</summary>
    public bool TakeShown(Guid clusterId) => _shown.TryRemove(clusterId, out _);

    /// <summary>Updates a view.</summary>
    public void Set(Guid clusterId, Func<ClusterView, ClusterView> change)
    {
        _views.AddOrUpdate(clusterId, _ => change(ClusterView.Nothing), (_, old) => change(old));
        Interlocked.Exchange(ref _changed, new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously)).SetResult();
    }

    /// <summary>Waits for a view that meets a condition.</summary>
    public async Task<ClusterView> OnceAsync(Guid clusterId, Func<ClusterView, bool> condition, CancellationToken cancellationToken)
    {
        while (true)
        {
            var changed = Volatile.Read(ref _changed).Task;
            if (Of(clusterId) is var view && condition(view))
            {
                return view;
            }

            await changed.WaitAsync(cancellationToken);
        }
    }

    /// <summary>Requests that the cluster is read as soon as possible.</summary>
    public void Ask(Guid clusterId) => _requested[clusterId] = true;

    /// <summary>Returns and resets whether a read was requested.</summary>
    public bool TakeAsked(Guid clusterId) => _requested.TryRemove(clusterId, out _);

    /// <summary>Removes the views of all other clusters, and requests to read them.</summary>
    public void Keep(IReadOnlyCollection<Guid> clusterIds)
    {
        foreach (var id in _views.Keys.Union(_requested.Keys).Union(_shown.Keys).Except(clusterIds))
        {
            _views.TryRemove(id, out _);
            _requested.TryRemove(id, out _);
            _shown.TryRemove(id, out _);
        }
    }
}
