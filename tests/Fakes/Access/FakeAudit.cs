using ClusterPanel.Core.Access;

namespace ClusterPanel.Tests.Fakes;

/// <summary>An audit log in memory.</summary>
public sealed class FakeAudit : IAuditStore
{
    public List<AuditEntry> Entries { get; } = [];

    public Task AddAsync(AuditEntry entry, CancellationToken cancellationToken)
    {
        Entries.Add(entry);
        return Task.CompletedTask;
    }

    public void Count(AuditEntry entry) => Entries.Add(entry);

    public Task<IReadOnlyList<AuditEntry>> ReadAsync(AuditQuery query, CancellationToken cancellationToken) =>
        Task.FromResult<IReadOnlyList<AuditEntry>>([.. Entries.AsEnumerable().Reverse().Take(query.Take)]);
}
