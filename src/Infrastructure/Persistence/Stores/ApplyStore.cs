using System.Text.Json;
using ClusterPanel.Core.Access;
using ClusterPanel.Core.ClusterFiles;
using ClusterPanel.Infrastructure.Persistence.Rows;
using ClusterPanel.Infrastructure.Secrets;
using Microsoft.EntityFrameworkCore;

namespace ClusterPanel.Infrastructure.Persistence;

internal sealed class ApplyStore(IDbContextFactory<AppDbContext> factory, SecretProtector protector, TimeProvider time) : IApplyStore
{
    public async Task<IReadOnlyList<Apply>> ListOpenAsync(CancellationToken cancellationToken)
    {
        await using var db = await factory.CreateDbContextAsync(cancellationToken);
        return await db.Applies.Where(r => r.Request != null).Select(r => r.Apply).ToListAsync(cancellationToken);
    }

    public async Task<Apply?> FindAsync(Guid id, CancellationToken cancellationToken)
    {
        await using var db = await factory.CreateDbContextAsync(cancellationToken);
        return await db.Applies.Where(r => r.Id == id).Select(r => r.Apply).SingleOrDefaultAsync(cancellationToken);
    }

    public async Task<ApplyRequest?> OpenRequestAsync(Guid id, CancellationToken cancellationToken)
    {
        await using var db = await factory.CreateDbContextAsync(cancellationToken);
        return await db.Applies.Where(r => r.Id == id).Select(r => r.Request).SingleOrDefaultAsync(cancellationToken) is { } stored
            ? JsonSerializer.Deserialize<ApplyRequest>(protector.Unprotect(SecretKind.Apply, id, stored))
            : null;
    }

    public async Task AddAsync(Apply apply, ApplyRequest request, AuditEntry entry, CancellationToken cancellationToken)
    {
        var encrypted = protector.Protect(SecretKind.Apply, apply.Id, JsonSerializer.Serialize(request));
        await using var db = await factory.CreateDbContextAsync(cancellationToken);
        db.Applies.Add(
            new ApplyRow
            {
                Id = apply.Id,
                ClusterId = apply.ClusterId,
                Apply = apply,
                Request = encrypted,
            }
        );
        db.Note(entry, time);
        await db.SaveChangesAsync(cancellationToken);
    }

    public async Task<Apply?> TryUpdateAsync(Apply apply, AuditEntry? entry, CancellationToken cancellationToken)
    {
        try
        {
            return await factory.InTransactionAsync(db => UpdateAsync(db, apply, entry, cancellationToken), cancellationToken);
        }
        catch (DbUpdateConcurrencyException)
        {
            return null;
        }
    }

    private async Task<Apply?> UpdateAsync(AppDbContext db, Apply apply, AuditEntry? entry, CancellationToken cancellationToken)
    {
        if (await db.Applies.SingleOrDefaultAsync(r => r.Id == apply.Id && r.Version == apply.Version, cancellationToken) is not { } row)
        {
            return null;
        }

        if (apply.Status == ApplyStatus.AwaitingApproval && row.Apply.Status != apply.Status)
        {
            await db.NotifyAsync(apply.AskForApproval(time.GetUtcNow()), time, cancellationToken);
        }

        row.Apply = apply with { Version = ++row.Version };
        row.Request = apply.IsOpen ? row.Request : null;
        db.Note(entry, time);
        await db.SaveChangesAsync(cancellationToken);
        return row.Apply;
    }
}
