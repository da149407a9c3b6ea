using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Engine;
using Microsoft.Extensions.Logging;

namespace ClusterPanel.Infrastructure.Clusters;

/// <summary>Deletes the bindings of personal kubeconfigs that have ended. No cluster waits for another.</summary>
internal sealed class KubeconfigRevocation(
    IKubeconfigStore store,
    KubeconfigBindings bindings,
    TimeProvider time,
    ILogger<KubeconfigRevocation> logger
) : PeriodicService(TimeSpan.FromSeconds(2), time)
{
    private static readonly TimeSpan AfterFailure = TimeSpan.FromSeconds(10);

    // Older data in etcd brings bindings back, also if somebody restores it by hand.
    private static readonly TimeSpan Again = TimeSpan.FromMinutes(1);

    private readonly Dictionary<Guid, (Task Work, DateTimeOffset Began, HashSet<Guid> Ids)> _last = [];

    protected override bool BeginsAtOnce => false;

    /// <returns>The work that is running.</returns>
    internal async Task<Task> TickAsync(CancellationToken cancellationToken)
    {
        var now = Time.GetUtcNow();
        foreach (var ended in (await store.ListEndedAsync(cancellationToken)).GroupBy(k => k.ClusterId))
        {
            var (work, began, known) = _last.GetValueOrDefault(ended.Key, (Task.CompletedTask, default, []));
            var pending = ended.Where(k => k.UnboundAt is null).Select(k => k.Id).ToList();
            if (work.IsCompleted && (!known.IsSupersetOf(pending) || now - began >= (pending.Count > 0 ? AfterFailure : Again)))
            {
                _last[ended.Key] = (
                    LoggedAsync(() => bindings.DeleteAsync(ended.Key, [.. ended], cancellationToken), cancellationToken),
                    now,
                    [.. ended.Select(k => k.Id)]
                );
            }
        }

        return Task.WhenAll(_last.Values.Select(l => l.Work));
    }

    protected override Task RunOnceAsync(CancellationToken cancellationToken) => TickAsync(cancellationToken);

    protected override void LogFailure(Exception e) => Log.WatchFailed(logger, e);
}
