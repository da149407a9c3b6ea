using System.Collections.Concurrent;
using ClusterPanel.Core.Access;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Pki;

namespace ClusterPanel.Tests.Fakes;

public sealed class FakeKubeconfigStore(TimeProvider? time = null) : IKubeconfigStore
{
    public ConcurrentDictionary<Guid, PersonalKubeconfig> All { get; } = new();

    public List<AuditEntry> Entries { get; } = [];

    private DateTimeOffset Now => (time ?? TimeProvider.System).GetUtcNow();

    public Task<IReadOnlyList<PersonalKubeconfig>> ListAsync(Guid clusterId, CancellationToken cancellationToken) =>
        Task.FromResult<IReadOnlyList<PersonalKubeconfig>>([.. All.Values.Where(k => k.ClusterId == clusterId).OrderBy(k => k.Id)]);

    public Task<IReadOnlyList<PersonalKubeconfig>> ListEndedAsync(CancellationToken cancellationToken) =>
        Task.FromResult<IReadOnlyList<PersonalKubeconfig>>([.. All.Values.Where(k => !k.IsValid(Now))]);

    public Task AddAsync(PersonalKubeconfig kubeconfig, AuditEntry entry, CancellationToken cancellationToken)
    {
        Entries.Add(entry);
        return Task.FromResult(All[kubeconfig.Id] = kubeconfig);
    }

    public Task RevokeAsync(Guid id, AuditEntry entry, CancellationToken cancellationToken)
    {
        Entries.Add(entry);
        return Task.FromResult(All[id] = All[id] with { RevokedAt = All[id].RevokedAt ?? Now });
    }

    public Task MarkUnboundAsync(IReadOnlyList<Guid> ids, CancellationToken cancellationToken) =>
        Task.FromResult(ids.Select(id => All[id] = All[id] with { UnboundAt = Now }).ToList());
}
