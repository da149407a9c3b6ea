using ClusterPanel.Core.Access;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Pki;
using Microsoft.EntityFrameworkCore;

namespace ClusterPanel.Infrastructure.Persistence;

internal sealed class KubeconfigStore(IDbContextFactory<AppDbContext> factory, TimeProvider time) : IKubeconfigStore
{
    /// <summary>Revokes all kubeconfigs of an account, in the transaction that takes its rights.</summary>
    public static Task RevokeAllAsync(AppDbContext db, string userId, TimeProvider time, CancellationToken cancellationToken) =>
        RevokeAsync(db, userId, _ => true, time, cancellationToken);

    /// <summary>Revokes some kubeconfigs of an account, in the transaction that takes their rights.</summary>
    public static async Task RevokeAsync(
        AppDbContext db,
        string userId,
        Func<PersonalKubeconfig, bool> ends,
        TimeProvider time,
        CancellationToken cancellationToken
    )
    {
        DateTimeOffset? now = time.GetUtcNow();
        var valid = db.PersonalKubeconfigs.Where(k => k.UserId == userId && k.RevokedAt == null && k.ExpiresAt > now);
        var ending = (await valid.AsNoTracking().ToListAsync(cancellationToken)).Where(ends).ToList();
        foreach (var kubeconfig in ending)
        {
            db.Note(Actor.Panel.Did("kubeconfig.revoke", $"kubeconfig of {kubeconfig.Subject}"), time);
        }

        var ids = ending.ConvertAll(k => k.Id);
        await valid.Where(k => ids.Contains(k.Id)).ExecuteUpdateAsync(k => k.SetProperty(x => x.RevokedAt, now), cancellationToken);
    }

    public async Task<IReadOnlyList<PersonalKubeconfig>> ListAsync(Guid clusterId, CancellationToken cancellationToken)
    {
        await using var db = await factory.CreateDbContextAsync(cancellationToken);
        var own = db.PersonalKubeconfigs.AsNoTracking().Where(k => k.ClusterId == clusterId);
        return await own.OrderByDescending(k => k.CreatedAt).ThenBy(k => k.Id).ToListAsync(cancellationToken);
    }

    public async Task<IReadOnlyList<PersonalKubeconfig>> ListEndedAsync(CancellationToken cancellationToken)
    {
        await using var db = await factory.CreateDbContextAsync(cancellationToken);
        var now = time.GetUtcNow();
        return await db
            .PersonalKubeconfigs.AsNoTracking()
            .Where(k => k.RevokedAt != null || k.ExpiresAt <= now)
            .ToListAsync(cancellationToken);
    }

    public async Task AddAsync(PersonalKubeconfig kubeconfig, AuditEntry entry, CancellationToken cancellationToken)
    {
        await using var db = await factory.CreateDbContextAsync(cancellationToken);
        db.PersonalKubeconfigs.Add(kubeconfig);
        db.Note(entry, time);
        await db.SaveChangesAsync(cancellationToken);
    }

    public Task RevokeAsync(Guid id, AuditEntry entry, CancellationToken cancellationToken) =>
        factory.InTransactionAsync(
            async db =>
            {
                DateTimeOffset? now = time.GetUtcNow();
                var valid = db.PersonalKubeconfigs.Where(k => k.Id == id && k.RevokedAt == null);
                if (await valid.ExecuteUpdateAsync(k => k.SetProperty(x => x.RevokedAt, now), cancellationToken) > 0)
                {
                    db.Note(entry, time);
                    await db.SaveChangesAsync(cancellationToken);
                }
            },
            cancellationToken
        );

    public async Task MarkUnboundAsync(IReadOnlyList<Guid> ids, CancellationToken cancellationToken)
    {
        await using var db = await factory.CreateDbContextAsync(cancellationToken);
        DateTimeOffset? now = time.GetUtcNow();
        var unbound = db.PersonalKubeconfigs.Where(k => ids.Contains(k.Id));
        await unbound.Where(k => k.ExpiresAt <= now).ExecuteDeleteAsync(cancellationToken);
        await unbound.Where(k => k.UnboundAt == null).ExecuteUpdateAsync(k => k.SetProperty(x => x.UnboundAt, now), cancellationToken);
    }
}
