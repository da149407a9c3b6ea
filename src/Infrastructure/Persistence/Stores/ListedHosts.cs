using ClusterPanel.Core.Hosts;
using Microsoft.EntityFrameworkCore;

namespace ClusterPanel.Infrastructure.Persistence;

/// <summary>Reads all hosts. It loads them whole only after a change, because open pages list a thousand every few seconds.</summary>
internal sealed class ListedHosts
{
    private volatile Dictionary<Guid, Host> _loaded = [];

    /// <summary>The hosts as they are stored now. The caller may change them.</summary>
    public async Task<IEnumerable<Host>> ReadAsync(AppDbContext db, CancellationToken cancellationToken)
    {
        // The last contact is all that changes without a new version.
        var loaded = _loaded;
        var stored = await db
            .Hosts.Select(h => new
            {
                h.Id,
                h.Version,
                h.AnsweredAt,
                h.LastError,
            })
            .ToListAsync(cancellationToken);
        if (stored.TrueForAll(h => loaded.GetValueOrDefault(h.Id)?.Version == h.Version))
        {
            return stored.Select(h => loaded[h.Id].CopyWith(h.AnsweredAt, h.LastError));
        }

        _loaded = loaded = await db.Hosts.AsNoTracking().ToDictionaryAsync(h => h.Id, cancellationToken);
        return loaded.Values.Select(h => h.CopyWith(h.AnsweredAt, h.LastError));
    }
}
