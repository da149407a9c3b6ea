using ClusterPanel.Core.Notifications;
using Microsoft.EntityFrameworkCore;

namespace ClusterPanel.Infrastructure.Persistence;

/// <summary>Adds deliveries to the transaction of the change that they report, so that there are both or neither.</summary>
internal static class Outbox
{
    /// <summary>Adds one for each channel that wants the news, unless its cluster is muted. They are saved with the next changes.</summary>
    public static async Task NotifyAsync(this AppDbContext db, Notification? news, TimeProvider time, CancellationToken cancellationToken)
    {
        var now = time.GetUtcNow();
        if (news is not null && !await db.Alarms.AnyAsync(a => a.ClusterId == news.ClusterId && a.MutedUntil > now, cancellationToken))
        {
            var channels = await db.Channels.Select(r => r.Channel).ToListAsync(cancellationToken);
            db.Deliveries.AddRange(channels.Where(c => c.Wants(news)).Select(c => new Delivery(c.Id, news, now)));
        }
    }
}
