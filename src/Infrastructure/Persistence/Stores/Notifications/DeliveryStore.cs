using ClusterPanel.Core.Notifications;
using ClusterPanel.Infrastructure.Persistence.Rows;
using Microsoft.EntityFrameworkCore;

namespace ClusterPanel.Infrastructure.Persistence;

/// <summary>The queue of each channel. One process at a time claims a channel, so that an end never overtakes its alarm.</summary>
internal sealed class DeliveryStore(IDbContextFactory<AppDbContext> factory, TimeProvider time)
{
    /// <summary>After this time, another process repeats the attempt of one that was killed.</summary>
    public static readonly TimeSpan ClaimDuration = TimeSpan.FromMinutes(1);

    private const int RetriedDays = 7;
    private const int KeptDays = 30;

    /// <summary>All channels, each with true if it has something to send now.</summary>
    public async Task<Dictionary<Guid, bool>> ListDueAsync(CancellationToken cancellationToken)
    {
        var now = time.GetUtcNow();
        await using var db = await factory.CreateDbContextAsync(cancellationToken);
        return await db
            .Channels.Select(c => new
            {
                c.Id,
                IsDue = c.DueAt <= now && db.Deliveries.Any(d => d.ChannelId == c.Id && d.Status == DeliveryStatus.Pending),
            })
            .ToDictionaryAsync(c => c.Id, c => c.IsDue, cancellationToken);
    }

    /// <summary>Claims a channel and returns its next delivery. Null if it has none, must wait, or is claimed already.</summary>
    public Task<Delivery?> ClaimAsync(Guid channelId, Guid claim, CancellationToken cancellationToken) =>
        factory.InTransactionAsync(
            async db =>
            {
                var now = time.GetUtcNow();
                object[] values = [claim, (long)ClaimDuration.TotalMicroseconds, channelId];
                if (await db.Database.ExecuteSqlRawAsync(db.Dialect.ClaimChannel, values, cancellationToken) == 0)
                {
                    return null;
                }

                var channel = db.Channels.Where(c => c.Id == channelId);
                var next = await db
                    .Deliveries.AsNoTracking()
                    .Where(d => d.ChannelId == channelId && d.Status == DeliveryStatus.Pending && channel.Any(c => c.DueAt <= now))
                    .OrderBy(d => d.Number)
                    .FirstOrDefaultAsync(cancellationToken);
                await (
                    next is null
                        ? channel.ExecuteUpdateAsync(s => s.SetProperty(c => c.Claim, (Guid?)null), cancellationToken)
                        : channel.ExecuteUpdateAsync(s => s.SetProperty(c => c.DueAt, now), cancellationToken)
                );
                return next;
            },
            cancellationToken
        );

    /// <summary>Of the deliveries that wait behind this one, the first with the fewest attempts, or null.</summary>
    public async Task<Delivery?> FindLaterAsync(Delivery first, CancellationToken cancellationToken)
    {
        await using var db = await factory.CreateDbContextAsync(cancellationToken);
        return await db
            .Deliveries.AsNoTracking()
            .Where(d => d.ChannelId == first.ChannelId && d.Status == DeliveryStatus.Pending && d.Number > first.Number)
            .OrderBy(d => d.Attempts)
            .ThenBy(d => d.Number)
            .FirstOrDefaultAsync(cancellationToken);
    }

    /// <summary>Stores the results of attempts and frees the channel, unless another process has claimed it since.</summary>
    public Task FinishAsync(IEnumerable<Delivery> attempted, Guid claim, DateTimeOffset dueAt, CancellationToken cancellationToken) =>
        factory.InTransactionAsync(
            async db =>
            {
                var channel = db.Channels.Where(c => c.Claim == claim);
                // A channel that was fixed during the attempt does not pause.
                await channel
                    .Where(c => c.DueAt != ChannelRow.AtOnce)
                    .ExecuteUpdateAsync(s => s.SetProperty(c => c.DueAt, dueAt), cancellationToken);
                if (await channel.ExecuteUpdateAsync(s => s.SetProperty(c => c.Claim, (Guid?)null), cancellationToken) > 0)
                {
                    db.Deliveries.UpdateRange(attempted);
                    await db.SaveChangesAsync(cancellationToken);
                }
            },
            cancellationToken
        );

    /// <summary>Gives up deliveries that have waited too long, and removes old ones.</summary>
    public async Task ExpireAsync(CancellationToken cancellationToken)
    {
        var (retried, kept) = (time.GetUtcNow().AddDays(-RetriedDays), time.GetUtcNow().AddDays(-KeptDays));
        var expired = StoreMessages.DeliveryExpired(RetriedDays);
        await using var db = await factory.CreateDbContextAsync(cancellationToken);
        await db.Deliveries.Where(d => d.CreatedAt < kept).ExecuteDeleteAsync(cancellationToken);
        await db
            .Deliveries.Where(d => d.Status == DeliveryStatus.Pending && d.CreatedAt < retried)
            .ExecuteUpdateAsync(
                s => s.SetProperty(d => d.Status, DeliveryStatus.Failed).SetProperty(d => d.Problem, expired),
                cancellationToken
            );
    }
}
