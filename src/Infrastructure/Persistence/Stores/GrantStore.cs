using ClusterPanel.Core;
using ClusterPanel.Core.Access;
using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Pki;
using Microsoft.EntityFrameworkCore;

namespace ClusterPanel.Infrastructure.Persistence;

internal sealed class GrantStore(IDbContextFactory<AppDbContext> factory, TimeProvider time) : IGrantStore
{
    public async Task<IReadOnlyList<NamespaceGrant>> ListAsync(Guid clusterId, CancellationToken cancellationToken)
    {
        await using var db = await factory.CreateDbContextAsync(cancellationToken);
        var rows = await db
            .NamespaceGrants.AsNoTracking()
            .Where(g => g.ClusterId == clusterId)
            .Join(db.Users, g => g.UserId, u => u.Id, (g, u) => new { Grant = g, u.UserName })
            .ToListAsync(cancellationToken);
        return [.. rows.Select(r => r.Grant with { UserName = r.UserName ?? "" }).OrderBy(g => g.UserName, Names.Order)];
    }

    public Task SaveAsync(NamespaceGrant grant, AuditEntry entry, CancellationToken cancellationToken) =>
        ReplaceAsync(grant.ClusterId, grant.UserId, grant, entry, cancellationToken);

    public Task DeleteAsync(Guid clusterId, string userId, AuditEntry entry, CancellationToken cancellationToken) =>
        ReplaceAsync(clusterId, userId, null, entry, cancellationToken);

    private Task ReplaceAsync(
        Guid clusterId,
        string userId,
        NamespaceGrant? grant,
        AuditEntry entry,
        CancellationToken cancellationToken
    ) =>
        factory.InTransactionAsync(
            async db =>
            {
                // This update locks the account's row, so that two changes of its grant take turns.
                var account = db.Users.Where(u => u.Id == userId);
                if (await account.ExecuteUpdateAsync(u => u.SetProperty(x => x.Blocked, x => x.Blocked), cancellationToken) == 0)
                {
                    throw new ConflictException(StoreMessages.AccountRemoved);
                }

                await db.NamespaceGrants.Where(g => g.ClusterId == clusterId && g.UserId == userId).ExecuteDeleteAsync(cancellationToken);
                if (grant is not null)
                {
                    db.NamespaceGrants.Add(grant);
                }

                db.Note(entry, time);
                await KubeconfigStore.RevokeAsync(db, userId, IsNoLongerCovered, time, cancellationToken);
                await db.SaveChangesAsync(cancellationToken);

                bool IsNoLongerCovered(PersonalKubeconfig k) =>
                    k.ClusterId == clusterId && k.Namespaces is not null && grant?.Covers(k.Role, k.Namespaces) != true;
            },
            cancellationToken
        );
}
