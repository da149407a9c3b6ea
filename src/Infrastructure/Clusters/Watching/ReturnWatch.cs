using System.Collections.Concurrent;
using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Clusters;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace ClusterPanel.Infrastructure.Clusters;

/// <summary>Decides when <see cref="ReturnedHosts"/> looks at each host of a cluster. A dead one does not delay the others.</summary>
internal sealed class ReturnWatch(ReturnedHosts returned, IServiceScopeFactory scopes, ILogger logger)
{
    private readonly ConcurrentDictionary<Guid, TimeSpan> _pauses = new();
    private readonly Dictionary<Guid, PeriodicReading> _looks = [];

    public void BeginLooks(Cluster cluster, DateTimeOffset now, CancellationToken cancellationToken)
    {
        foreach (var host in ReturnedHosts.Awaited(cluster.Spec))
        {
            _looks.TryAdd(host.HostId, new(logger));
            if (_looks[host.HostId].IsDue(now, _pauses.GetValueOrDefault(host.HostId)))
            {
                _looks[host.HostId].Begin(now, token => LookAsync(cluster, host, token), cancellationToken);
            }
        }
    }

    private async Task LookAsync(Cluster cluster, ClusterMember host, CancellationToken cancellationToken)
    {
        await using var scope = scopes.CreateAsyncScope();
        var queue = scope.ServiceProvider.GetRequiredService<QueueingService>();
        _pauses[host.HostId] = await returned.LookAsync(cluster, host, queue, cancellationToken);
    }
}
