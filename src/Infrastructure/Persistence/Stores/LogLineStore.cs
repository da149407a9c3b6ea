using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Storage;

namespace ClusterPanel.Infrastructure.Persistence;

/// <summary>Stores log lines, and the offsets up to which the output files on the hosts were read.</summary>
internal sealed class LogLineStore(IDbContextFactory<AppDbContext> factory, SharedWrites writes, TimeProvider time) : ILogLineStore
{
    public Task AppendAsync(
        Lease lease,
        long first,
        IReadOnlyList<NewLogLine> lines,
        IReadOnlyList<StreamOffsets> offsets,
        CancellationToken cancellationToken
    ) =>
        writes.WriteAsync(
            lease,
            async db =>
            {
                var end = first + lines.Count - 1;
                var last = lines.Count == 0 ? first - 1 : await LastAsync(db, lease.DeploymentId, cancellationToken);
                if (last == first - 1)
                {
                    await InsertAsync(db, lease.DeploymentId, first, lines, cancellationToken);
                }
                else if (last != end)
                {
                    throw new InvalidOperationException(
                        $"The log of deployment {lease.DeploymentId} ends at {last}; lines {first} to {end} do not follow."
                    );
                }

                foreach (var offset in offsets)
                {
                    await db.Database.ExecuteSqlRawAsync(
                        db.Dialect.SaveOffsets,
                        [lease.DeploymentId, offset.Unit, offset.Output, offset.Error],
                        cancellationToken
                    );
                }
            },
            cancellationToken
        );

    public async Task<long> ReadLastSequenceAsync(Guid deploymentId, CancellationToken cancellationToken)
    {
        await using var db = await factory.CreateDbContextAsync(cancellationToken);
        return await LastAsync(db, deploymentId, cancellationToken);
    }

    public async Task<StreamOffsets> ReadOffsetsAsync(Guid deploymentId, string unit, CancellationToken cancellationToken)
    {
        await using var db = await factory.CreateDbContextAsync(cancellationToken);
        var row = await db
            .StreamOffsets.AsNoTracking()
            .SingleOrDefaultAsync(o => o.DeploymentId == deploymentId && o.Unit == unit, cancellationToken);
        return new StreamOffsets(unit, row?.Output ?? 0, row?.Error ?? 0);
    }

    public async Task<IReadOnlyList<LogLine>> ReadAsync(Guid deploymentId, LogQuery query, CancellationToken cancellationToken)
    {
        await using var db = await factory.CreateDbContextAsync(cancellationToken);
        var lines = string.IsNullOrEmpty(query.Search) ? db.LogLines : db.Dialect.Containing(db.LogLines, deploymentId, query);
        lines = lines.Where(l => l.DeploymentId == deploymentId && l.Sequence > query.After);
        lines = query.Host is null ? lines : lines.Where(l => l.Host == query.Host);
        lines = query.Stage is null ? lines : lines.Where(l => l.Stage == query.Stage);
        lines = query.Before is { } before
            ? lines.Where(l => l.Sequence < before).OrderByDescending(l => l.Sequence)
            : lines.OrderBy(l => l.Sequence);
        var page = await lines
            .Take(query.Take)
            .Select(l => new LogLine(l.Sequence, l.Time, l.Stage, l.Host, l.Stream, l.Text) { Message = l.Message })
            .ToListAsync(cancellationToken);
        if (query.Before is not null)
        {
            page.Reverse();
        }

        return page;
    }

    /// <summary>
    /// Replaces the log of each deployment that ended before a moment by one line that says so. Returns the number of removed logs.
    /// </summary>
    public async Task<int> RemoveOldAsync(DateTimeOffset endedBefore, int days, CancellationToken cancellationToken)
    {
        await using var db = await factory.CreateDbContextAsync(cancellationToken);
        var old = await db
            .Deployments.WhereFinished()
            .Where(d => d.EndedAt < endedBefore && db.LogLines.Count(l => l.DeploymentId == d.Id) > 1)
            .Select(d => new { d.Id, d.ClusterId })
            .ToListAsync(cancellationToken);
        foreach (var deployment in old)
        {
            await factory.InTransactionAsync(
                transaction => RemoveAsync(transaction, deployment.Id, deployment.ClusterId, days, cancellationToken),
                cancellationToken
            );
        }

        return old.Count;
    }

    // Holds the cluster's lock and skips a deployment that was resumed meanwhile. The numbering continues, because readers request the
    // lines after the last number that they have.
    private async Task RemoveAsync(AppDbContext db, Guid deploymentId, Guid clusterId, int days, CancellationToken cancellationToken)
    {
        await db.LockClusterAsync(clusterId, cancellationToken);
        var last = await LastAsync(db, deploymentId, cancellationToken);
        var finished = await db.Deployments.WhereFinished().AnyAsync(d => d.Id == deploymentId, cancellationToken);
        if (last == 0 || !finished)
        {
            return;
        }

        await db.LogLines.Where(l => l.DeploymentId == deploymentId && l.Sequence <= last).ExecuteDeleteAsync(cancellationToken);
        var removed = StoreMessages.LogRemoved(last, days);
        var notice = new NewLogLine(time.GetUtcNow(), "", "", LineSource.Panel, removed.English) { Message = removed };
        await InsertAsync(db, deploymentId, last + 1, [notice], cancellationToken);
    }

    private static Task InsertAsync(
        AppDbContext db,
        Guid deploymentId,
        long first,
        IReadOnlyList<NewLogLine> lines,
        CancellationToken cancellationToken
    ) =>
        db.Dialect.InsertLogAsync(
            db.Database.GetDbConnection(),
            db.Database.CurrentTransaction!.GetDbTransaction(),
            deploymentId,
            first,
            lines,
            cancellationToken
        );

    private static async Task<long> LastAsync(AppDbContext db, Guid deploymentId, CancellationToken cancellationToken) =>
        await db.LogLines.Where(l => l.DeploymentId == deploymentId).MaxAsync(l => (long?)l.Sequence, cancellationToken) ?? 0;
}
