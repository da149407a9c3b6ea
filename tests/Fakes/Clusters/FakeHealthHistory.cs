using ClusterPanel.Core.Monitoring;

namespace ClusterPanel.Tests.Fakes;

/// <summary>A history that the test writes itself.</summary>
public sealed class FakeHealthHistory : IHealthHistoryStore
{
    public List<HealthPeriod> Periods { get; } = [];

    public Task<IReadOnlyList<HealthPeriod>> ListLatestAsync(CancellationToken cancellationToken) =>
        Task.FromResult<IReadOnlyList<HealthPeriod>>([.. Periods.GroupBy(p => p.ClusterId).Select(g => g.Last())]);

    public Task<IReadOnlyList<HealthPeriod>> ListAsync(Guid clusterId, DateTimeOffset since, CancellationToken cancellationToken) =>
        Task.FromResult<IReadOnlyList<HealthPeriod>>([.. Periods.Where(p => p.ClusterId == clusterId)]);

    public Task AddAsync(HealthPeriod period, HealthPeriod? previous, CancellationToken cancellationToken) =>
        throw new NotSupportedException();

    public Task ConfirmAsync(IReadOnlyList<long> ids, Guid? writer, DateTimeOffset now, CancellationToken cancellationToken) =>
        throw new NotSupportedException();

    public Task RemoveOldAsync(DateTimeOffset before, CancellationToken cancellationToken) => throw new NotSupportedException();
}
