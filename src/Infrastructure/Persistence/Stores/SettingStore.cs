using ClusterPanel.Core.Access;
using ClusterPanel.Infrastructure.Persistence.Rows;
using Microsoft.EntityFrameworkCore;

namespace ClusterPanel.Infrastructure.Persistence;

/// <summary>Stores values of the panel itself, by key.</summary>
internal sealed class SettingStore(IDbContextFactory<AppDbContext> factory, TimeProvider time)
{
    public async Task<string?> FindAsync(string key, CancellationToken cancellationToken)
    {
        await using var db = await factory.CreateDbContextAsync(cancellationToken);
        return await db.Settings.Where(s => s.Key == key).Select(s => s.Value).SingleOrDefaultAsync(cancellationToken);
    }

    /// <summary>Of several callers at once, only the first stores its value and its entry.</summary>
    public async Task AddUnlessPresentAsync(string key, string value, AuditEntry entry, CancellationToken cancellationToken)
    {
        await using var db = await factory.CreateDbContextAsync(cancellationToken);
        db.Settings.Add(new SettingRow { Key = key, Value = value });
        db.Note(entry, time);
        try
        {
            await db.SaveChangesAsync(cancellationToken);
        }
        catch (DbUpdateException e) when (e.IsTaken()) { }
    }

    public Task SaveAsync(string key, string value, CancellationToken cancellationToken) => SaveAsync(key, value, null, cancellationToken);

    public async Task SaveAsync(string key, string value, AuditEntry? entry, CancellationToken cancellationToken)
    {
        await using var db = await factory.CreateDbContextAsync(cancellationToken);
        var row = await db.Settings.FindAsync([key], cancellationToken);
        if (row is not null)
        {
            row.Value = value;
        }
        else
        {
            db.Settings.Add(new SettingRow { Key = key, Value = value });
        }

        db.Note(entry, time);
        try
        {
            await db.SaveChangesAsync(cancellationToken);
        }
        catch (DbUpdateException e) when (row is null && e.IsTaken())
        {
            // Somebody else has added it meanwhile.
            await SaveAsync(key, value, entry, cancellationToken);
        }
    }
}
