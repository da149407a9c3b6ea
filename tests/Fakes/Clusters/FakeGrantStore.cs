using ClusterPanel.Core.Access;
using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Pki;

namespace ClusterPanel.Tests.Fakes;

/// <summary>Grants in memory. Only the real store revokes kubeconfigs.</summary>
public sealed class FakeGrantStore : IGrantStore
{
    public List<NamespaceGrant> All { get; } = [];

    public List<AuditEntry> Entries { get; } = [];

    public Task<IReadOnlyList<NamespaceGrant>> ListAsync(Guid clusterId, CancellationToken cancellationToken) =>
        Task.FromResult<IReadOnlyList<NamespaceGrant>>(All.FindAll(g => g.ClusterId == clusterId));

    public async Task SaveAsync(NamespaceGrant grant, AuditEntry entry, CancellationToken cancellationToken)
    {
        await DeleteAsync(grant.ClusterId, grant.UserId, entry, cancellationToken);
        All.Add(grant);
    }

    public Task DeleteAsync(Guid clusterId, string userId, AuditEntry entry, CancellationToken cancellationToken)
    {
        Entries.Add(entry);
        return Task.FromResult(All.RemoveAll(g => g.ClusterId == clusterId && g.UserId == userId));
    }
}
