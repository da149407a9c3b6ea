using ClusterPanel.Core.Access;
using Microsoft.EntityFrameworkCore;

namespace ClusterPanel.Infrastructure.Persistence;

internal sealed class AuditStore(IDbContextFactory<AppDbContext> factory, TimeProvider time) : IAuditStore
{
    private readonly RefusedRequests _refused = new(time);

    public void Count(AuditEntry entry) => _refused.Add(entry);

    /// <summary>Stores the requests that were counted since the last call.</summary>
    public async Task StoreCountedAsync(CancellationToken cancellationToken)
    {
        if (_refused.Take() is { Count: > 0 } entries)
        {
            await using var db = await factory.CreateDbContextAsync(cancellationToken);
            db.AuditEntries.AddRange(entries);
            await db.SaveChangesAsync(cancellationToken);
        }
    }

    /// <summary>Removes older entries. The numbering continues.</summary>
    /// <returns>The number of removed entries.</returns>
    public async Task<int> RemoveOldAsync(DateTimeOffset before, CancellationToken cancellationToken)
    {
        await using var db = await factory.CreateDbContextAsync(cancellationToken);
        return await db.AuditEntries.Where(e => e.At < before).ExecuteDeleteAsync(cancellationToken);
    }

    // Counted requests are stored first, so that the log is in order.
    public async Task AddAsync(AuditEntry entry, CancellationToken cancellationToken)
    {
        await StoreCountedAsync(cancellationToken);
        await using var db = await factory.CreateDbContextAsync(cancellationToken);
        db.Note(entry, time);
        await db.SaveChangesAsync(cancellationToken);
    }

    public async Task<IReadOnlyList<AuditEntry>> ReadAsync(AuditQuery query, CancellationToken cancellationToken)
    {
        await StoreCountedAsync(cancellationToken);
        await using var db = await factory.CreateDbContextAsync(cancellationToken);
        var entries = db.AuditEntries.AsNoTracking();
        if (query.Before is { } before)
        {
            entries = entries.Where(e => e.Number < before);
        }

        entries = query.Since is { } since ? entries.Where(e => e.At >= since) : entries;
        entries = query.Until is { } until ? entries.Where(e => e.At < until) : entries;
        entries = query.Action is { } action ? entries.Where(e => e.Action == action) : entries;
        entries = query.Target is { } target ? entries.Where(e => e.Target == target) : entries;
        if (query.Search is { Length: > 0 } search)
        {
            var text = search.ToLowerInvariant();
#pragma warning disable CA1304, CA1311, CA1862 // Translated to SQL's lower(), which has no culture.
            entries = entries.Where(e =>
                e.User.ToLower().Contains(text)
                || e.Action.ToLower().Contains(text)
                || e.Target.ToLower().Contains(text)
                || e.Result.ToLower().Contains(text)
                || (e.Token ?? "").ToLower().Contains(text)
                || (e.From ?? "").Contains(text)
                || (e.Before ?? "").ToLower().Contains(text)
                || (e.After ?? "").ToLower().Contains(text)
            );
#pragma warning restore CA1304, CA1311, CA1862
        }

        return await entries.OrderByDescending(e => e.Number).Take(query.Take).ToListAsync(cancellationToken);
    }
}
