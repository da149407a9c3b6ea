using ClusterPanel.Core.Monitoring;
using Microsoft.EntityFrameworkCore;

namespace ClusterPanel.Infrastructure.Persistence;

internal sealed class HealthHistoryStore(IDbContextFactory<AppDbContext> factory) : IHealthHistoryStore
{
    public async Task<IReadOnlyList<HealthPeriod>> ListLatestAsync(CancellationToken cancellationToken)
    {
        await using var db = await factory.CreateDbContextAsync(cancellationToken);
        return await db.HealthPeriods.AsNoTracking().Where(p => p.IsLatest).ToListAsync(cancellationToken);
    }

    public async Task<IReadOnlyList<HealthPeriod>> ListAsync(Guid clusterId, DateTimeOffset since, CancellationToken cancellationToken)
    {
        await using var db = await factory.CreateDbContextAsync(cancellationToken);
        var own = db.HealthPeriods.AsNoTracking().Where(p => p.ClusterId == clusterId);
        var first = await own.Where(p => p.From <= since).MaxAsync(p => (long?)p.Id, cancellationToken) ?? 0;
        return await own.Where(p => p.Id >= first).OrderBy(p => p.Id).ToListAsync(cancellationToken);
    }

    public Task AddAsync(HealthPeriod period, HealthPeriod? previous, CancellationToken cancellationToken) =>
        factory.InTransactionAsync(
            async db =>
            {
                if (await db.LockClusterAsync(period.ClusterId, cancellationToken) is null)
                {
                    return;
                }

                var latest = db.HealthPeriods.Where(p => p.ClusterId == period.ClusterId && p.IsLatest);
                if (previous is not null)
                {
                    await latest
                        .Where(p => p.Id == previous.Id && p.Writer == previous.Writer)
                        .ExecuteUpdateAsync(
                            s =>
                                s.SetProperty(p => p.IsLatest, false)
                                    .SetProperty(p => p.Writer, (Guid?)null)
                                    .SetProperty(p => p.ConfirmedAt, previous.ConfirmedAt),
                            cancellationToken
                        );
                }

                if (!await latest.AnyAsync(cancellationToken))
                {
                    // A copy, because EF writes the new ID into it.
                    db.HealthPeriods.Add(period with { Id = 0 });
                    await db.SaveChangesAsync(cancellationToken);
                }
            },
            cancellationToken
        );

    public async Task ConfirmAsync(IReadOnlyList<long> ids, Guid? writer, DateTimeOffset now, CancellationToken cancellationToken)
    {
        if (ids.Count == 0)
        {
            return;
        }

        // A clock that was set back must not shorten a period.
        await using var db = await factory.CreateDbContextAsync(cancellationToken);
        await db
            .HealthPeriods.Where(p => EF.Parameter(ids).Contains(p.Id) && p.IsLatest && p.ConfirmedAt <= now)
            .ExecuteUpdateAsync(s => s.SetProperty(p => p.ConfirmedAt, now).SetProperty(p => p.Writer, writer), cancellationToken);
    }

    public async Task RemoveOldAsync(DateTimeOffset before, CancellationToken cancellationToken)
    {
        await using var db = await factory.CreateDbContextAsync(cancellationToken);
        await db.HealthPeriods.Where(p => p.ConfirmedAt < before).ExecuteDeleteAsync(cancellationToken);
    }
}
