using System.Collections.Concurrent;
using ClusterPanel.Core.Access;
using ClusterPanel.Core.Notifications;

namespace ClusterPanel.Tests.Fakes;

public sealed class FakeMuteStore : IMuteStore
{
    private readonly ConcurrentDictionary<Guid, DateTimeOffset?> _ends = new();

    public Task<DateTimeOffset?> FindAsync(Guid clusterId, CancellationToken cancellationToken) =>
        Task.FromResult(_ends.GetValueOrDefault(clusterId));

    public Task SetAsync(Guid clusterId, DateTimeOffset? until, AuditEntry entry, CancellationToken cancellationToken) =>
        Task.FromResult(_ends[clusterId] = until);
}
