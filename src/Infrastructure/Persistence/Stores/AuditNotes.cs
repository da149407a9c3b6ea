using ClusterPanel.Core.Access;
using Microsoft.EntityFrameworkCore;

namespace ClusterPanel.Infrastructure.Persistence;

/// <summary>Adds entries of the audit log to the transaction of the change that they describe.</summary>
internal static class AuditNotes
{
    /// <summary>Adds an entry that is saved with the next changes.</summary>
    public static void Note(this AppDbContext db, AuditEntry? entry, TimeProvider time)
    {
        // A copy, because a retried transaction passes the same entry again, with the number from the previous try.
        if (entry is not null)
        {
            db.AuditEntries.Add(
                new AuditEntry
                {
                    At = time.GetUtcNow(),
                    User = entry.User,
                    Token = entry.Token,
                    From = entry.From,
                    Action = entry.Action,
                    Target = entry.Target,
                    Before = entry.Before,
                    After = entry.After,
                    // A failure quotes the host.
                    Result = PlainText.Stored(entry.Result),
                }
            );
        }
    }

    /// <summary>Deletes rows and saves the audit entry in one transaction. Saves no entry if there were no rows.</summary>
    public static Task DeleteAsync<T>(
        this AppDbContext db,
        IQueryable<T> rows,
        AuditEntry entry,
        TimeProvider time,
        CancellationToken cancellationToken
    )
        where T : class =>
        db
            .Database.CreateExecutionStrategy()
            .ExecuteAsync(
                async token =>
                {
                    db.ChangeTracker.Clear();
                    await using var transaction = await db.Database.BeginTransactionAsync(token);
                    if (await rows.ExecuteDeleteAsync(token) > 0)
                    {
                        db.Note(entry, time);
                        await db.SaveChangesAsync(token);
                    }

                    await transaction.CommitAsync(CancellationToken.None);
                },
                cancellationToken
            );
}
