using ClusterPanel.Core;
using ClusterPanel.Core.Access;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using Microsoft.EntityFrameworkCore;

namespace ClusterPanel.Infrastructure.Persistence;

internal sealed class HostStore(IDbContextFactory<AppDbContext> factory, TimeProvider time) : IHostStore
{
    private readonly ListedHosts _listed = new();

    // Compiled, because it runs before every reading of a host.
    private readonly Func<AppDbContext, Guid, CancellationToken, Task<Host?>> _find = EF.CompileAsyncQuery(
        (AppDbContext db, Guid id, CancellationToken _) => db.Hosts.AsNoTracking().SingleOrDefault(h => h.Id == id)
    );

    public async Task<IReadOnlyList<Host>> ListAsync(CancellationToken cancellationToken)
    {
        await using var db = await factory.CreateDbContextAsync(cancellationToken);
        var hosts = await _listed.ReadAsync(db, cancellationToken);
        return [.. hosts.OrderBy(h => h.Name, Names.Order)];
    }

    public async Task<Host?> FindAsync(Guid id, CancellationToken cancellationToken)
    {
        await using var db = await factory.CreateDbContextAsync(cancellationToken);
        return await _find(db, id, cancellationToken);
    }

    public async Task<IReadOnlyDictionary<Guid, string>> ListClusterNamesAsync(CancellationToken cancellationToken)
    {
        await using var db = await factory.CreateDbContextAsync(cancellationToken);
        return await db
            .ClusterHosts.Join(db.Clusters, r => r.ClusterId, c => c.Id, (r, c) => new { r.HostId, c.Name })
            .ToDictionaryAsync(r => r.HostId, r => r.Name, cancellationToken);
    }

    public async Task AddAsync(IReadOnlyCollection<Host> hosts, AuditEntry entry, CancellationToken cancellationToken)
    {
        await using var db = await factory.CreateDbContextAsync(cancellationToken);
        db.Hosts.AddRange(hosts);
        db.Note(entry, time);
        await SaveAsync(db, hosts, cancellationToken);
    }

    public async Task UpdateAsync(Host host, AuditEntry? entry, CancellationToken cancellationToken)
    {
        await using var db = await factory.CreateDbContextAsync(cancellationToken);
        db.Update(host);
        db.Note(entry, time);
        host.Version++;
        try
        {
            await SaveAsync(db, [host], cancellationToken);
        }
        catch
        {
            host.Version--;
            throw;
        }
    }

    public async Task<bool> TryRenameAsync(Guid id, string name, AuditEntry entry, CancellationToken cancellationToken)
    {
        try
        {
            return await factory.InTransactionAsync(
                async db =>
                {
                    var others = await db
                        .Hosts.Where(h => h.Id != id)
                        .Select(h => new { h.Name, h.Address })
                        .ToListAsync(cancellationToken);
                    if (
                        others.Exists(h => Names.Order.Equals(h.Name, name) || Names.Order.Equals(h.Address, name))
                        || await db.Hosts.SingleOrDefaultAsync(h => h.Id == id, cancellationToken) is not { } host
                        || !await TryRenameMemberAsync(db, id, name, cancellationToken)
                    )
                    {
                        return false;
                    }

                    host.Rename(name);
                    db.Note(entry, time);
                    await db.SaveChangesAsync(cancellationToken);
                    return true;
                },
                cancellationToken
            );
        }
        catch (DbUpdateException e) when (e is DbUpdateConcurrencyException || e.IsTaken())
        {
            return false;
        }
    }

    public async Task NoteAnswersAsync(IReadOnlyCollection<Guid> ids, DateTimeOffset at, CancellationToken cancellationToken)
    {
        await using var db = await factory.CreateDbContextAsync(cancellationToken);
        await db
            .Hosts.Where(h => ids.Contains(h.Id) && (h.AnsweredAt == null || h.AnsweredAt <= at))
            .ExecuteUpdateAsync(s => s.SetProperty(h => h.AnsweredAt, at).SetProperty(h => h.LastError, (Message?)null), cancellationToken);
    }

    public async Task NoteFailureAsync(Guid id, Message reason, DateTimeOffset at, CancellationToken cancellationToken)
    {
        await using var db = await factory.CreateDbContextAsync(cancellationToken);
        await db
            .Hosts.Where(h => h.Id == id && (h.AnsweredAt == null || h.AnsweredAt <= at))
            .ExecuteUpdateAsync(s => s.SetProperty(h => h.LastError, reason), cancellationToken);
    }

    public async Task DeleteAsync(Guid id, AuditEntry entry, CancellationToken cancellationToken)
    {
        await using var db = await factory.CreateDbContextAsync(cancellationToken);
        try
        {
            await db.DeleteAsync(db.Hosts.Where(h => h.Id == id), entry, time, cancellationToken);
        }
        catch (Exception e) when (e.IsReferenced())
        {
            var behind = await db
                .Hosts.Where(h => h.BastionId == id)
                .OrderBy(h => h.Name)
                .Select(h => h.Name)
                .ToListAsync(cancellationToken);
            if (behind.Count > 0)
            {
                throw new ConflictException(StoreMessages.HostIsBastion(Names.Some(behind)), e);
            }

            var cluster = await db
                .ClusterHosts.Where(r => r.HostId == id)
                .Join(db.Clusters, r => r.ClusterId, c => c.Id, (r, c) => c)
                .FirstOrDefaultAsync(cancellationToken);
            throw new ConflictException(
                cluster?.Spec.IsNotCleaned(id) == true
                    ? StoreMessages.HostAwaitsCleaning(cluster.Name)
                    : StoreMessages.HostIsNode(cluster?.Name),
                e
            );
        }
    }

    private static async Task<bool> TryRenameMemberAsync(AppDbContext db, Guid id, string name, CancellationToken cancellationToken)
    {
        if (await db.ClusterHosts.FirstOrDefaultAsync(r => r.HostId == id, cancellationToken) is not { } row)
        {
            return true;
        }

        await db.LockClusterAsync(row.ClusterId, cancellationToken);
        var own = db.Deployments.AsNoTracking().Where(d => d.ClusterId == row.ClusterId).OrderByDescending(d => d.CreatedAt);
        return !await own.WhereContinuing().AnyAsync(cancellationToken)
            && await own.WhereSuperseding().FirstOrDefaultAsync(cancellationToken) is null or { Status: DeploymentStatus.Succeeded }
            && await db.Clusters.SingleOrDefaultAsync(c => c.Id == row.ClusterId, cancellationToken) is { } cluster
            && cluster.TryRename(id, name);
    }

    private async Task SaveAsync(AppDbContext db, IReadOnlyCollection<Host> hosts, CancellationToken cancellationToken)
    {
        try
        {
            await db.SaveChangesAsync(cancellationToken);
        }
        catch (DbUpdateConcurrencyException e)
        {
            throw new ConflictException(StoreMessages.HostChanged(hosts.First().Name), e);
        }
        catch (DbUpdateException e) when (e.IsTaken())
        {
            throw new ConflictException(await DescribeConflictAsync(hosts, cancellationToken), e);
        }
        catch (DbUpdateException e) when (e.IsReferenced())
        {
            throw new ConflictException(StoreMessages.CredentialOrBastionRemoved, e);
        }
    }

    private async Task<Message> DescribeConflictAsync(IReadOnlyCollection<Host> hosts, CancellationToken cancellationToken)
    {
        var others = (await ListAsync(cancellationToken)).Concat(hosts).DistinctBy(h => h.Id).ToList();
        var (names, endpoints) = (others.ToLookup(o => o.Name), others.ToLookup(o => o.Endpoint));
        return hosts
            .Where(h => names[h.Name].Any(o => o.Id != h.Id))
            .Select(h => StoreMessages.HostNameTaken(h.Name))
            .Concat(
                hosts.SelectMany(
                    h => endpoints[h.Endpoint].Where(o => o.Id != h.Id),
                    (h, o) => StoreMessages.HostAddressTaken(h.Endpoint, o.Name)
                )
            )
            .FirstOrDefault()
            ?? StoreMessages.HostExisted;
    }
}
