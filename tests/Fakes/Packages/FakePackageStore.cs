using ClusterPanel.Core.Access;
using ClusterPanel.Core.Packages;

namespace ClusterPanel.Tests.Fakes;

/// <summary>Packages in memory.</summary>
public sealed class FakePackageStore(params IEnumerable<OfflinePackage> packages) : IPackageStore
{
    private readonly Lock _gate = new();

    public List<OfflinePackage> Packages { get; } = [.. packages];

    public Task<IReadOnlyList<OfflinePackage>> ListAsync(CancellationToken cancellationToken)
    {
        lock (_gate)
        {
            return Task.FromResult<IReadOnlyList<OfflinePackage>>([.. Packages.OrderBy(p => p.FileName, StringComparer.Ordinal)]);
        }
    }

    public Task<OfflinePackage?> FindAsync(Guid id, CancellationToken cancellationToken)
    {
        lock (_gate)
        {
            return Task.FromResult(Packages.FirstOrDefault(p => p.Id == id));
        }
    }

    public Task<OfflinePackage> AddAsync(OfflinePackage package, AuditEntry entry, CancellationToken cancellationToken)
    {
        lock (_gate)
        {
            Packages.Add(package);
        }

        return Task.FromResult(package);
    }

    public Task UpdateAsync(OfflinePackage package, AuditEntry entry, CancellationToken cancellationToken) => Task.CompletedTask;

    public Task DeleteAsync(Guid id, AuditEntry entry, CancellationToken cancellationToken)
    {
        lock (_gate)
        {
            Packages.RemoveAll(p => p.Id == id);
        }

        return Task.CompletedTask;
    }
}
