using ClusterPanel.Core.Access;
using ClusterPanel.Core.ClusterFiles;

namespace ClusterPanel.Web.Tests.Fakes;

/// <summary>For pages of clusters to which no file is applied. <c>ApplyTests</c> use the real store.</summary>
internal sealed class NoApplies : IApplyStore
{
    public Task<IReadOnlyList<Apply>> ListOpenAsync(CancellationToken cancellationToken) => Task.FromResult<IReadOnlyList<Apply>>([]);

    public Task<Apply?> FindAsync(Guid id, CancellationToken cancellationToken) => Task.FromResult<Apply?>(null);

    public Task<ApplyRequest?> OpenRequestAsync(Guid id, CancellationToken cancellationToken) => Task.FromResult<ApplyRequest?>(null);

    public Task AddAsync(Apply apply, ApplyRequest request, AuditEntry entry, CancellationToken cancellationToken) =>
        throw new NotSupportedException();

    public Task<Apply?> TryUpdateAsync(Apply apply, AuditEntry? entry, CancellationToken cancellationToken) =>
        throw new NotSupportedException();
}
