using System.Text.Json;
using ClusterPanel.Core;
using ClusterPanel.Core.Access;
using ClusterPanel.Core.Notifications;
using ClusterPanel.Infrastructure.Persistence.Rows;
using ClusterPanel.Infrastructure.Secrets;
using Microsoft.EntityFrameworkCore;

namespace ClusterPanel.Infrastructure.Persistence;

internal sealed class ChannelStore(IDbContextFactory<AppDbContext> factory, SecretProtector protector, TimeProvider time) : IChannelStore
{
    public async Task<IReadOnlyList<NotificationChannel>> ListAsync(CancellationToken cancellationToken)
    {
        await using var db = await factory.CreateDbContextAsync(cancellationToken);
        return [.. (await db.Channels.Select(r => r.Channel).ToListAsync(cancellationToken)).OrderBy(c => c.Name, Names.Order)];
    }

    public async Task<(NotificationChannel Channel, ChannelSecrets Secrets)?> OpenAsync(Guid id, CancellationToken cancellationToken)
    {
        await using var db = await factory.CreateDbContextAsync(cancellationToken);
        return await db.Channels.FindAsync([id], cancellationToken) is { } row
            ? (row.Channel, JsonSerializer.Deserialize<ChannelSecrets>(protector.Unprotect(SecretKind.Channel, id, row.Secrets))!)
            : null;
    }

    public async Task SaveAsync(NotificationChannel channel, ChannelSecrets secrets, AuditEntry entry, CancellationToken cancellationToken)
    {
        var encrypted = protector.Protect(SecretKind.Channel, channel.Id, JsonSerializer.Serialize(secrets));
        await using var db = await factory.CreateDbContextAsync(cancellationToken);
        if (await db.Channels.FindAsync([channel.Id], cancellationToken) is { } row)
        {
            (row.Name, row.Channel, row.Secrets, row.DueAt) = (channel.Name, channel, encrypted, ChannelRow.AtOnce);
            // Otherwise two changes at once could leave the password of one with the server of the other.
            db.Entry(row).Property(r => r.Channel).IsModified = true;
        }
        else
        {
            db.Channels.Add(
                new()
                {
                    Id = channel.Id,
                    Name = channel.Name,
                    Channel = channel,
                    Secrets = encrypted,
                }
            );
        }

        db.Note(entry, time);
        try
        {
            await db.SaveChangesAsync(cancellationToken);
        }
        catch (DbUpdateException e) when (e.IsTaken())
        {
            throw new ConflictException(StoreMessages.ChannelNameTaken(channel.Name), e);
        }
    }

    public async Task DeleteAsync(Guid id, AuditEntry entry, CancellationToken cancellationToken)
    {
        await using var db = await factory.CreateDbContextAsync(cancellationToken);
        await db.DeleteAsync(db.Channels.Where(r => r.Id == id), entry, time, cancellationToken);
        await db.Deliveries.Where(d => d.ChannelId == id).ExecuteDeleteAsync(cancellationToken);
        // After the last channel, nobody is left who knows what was reported.
        await db
            .Alarms.Where(a => !db.Channels.Any())
            .ExecuteUpdateAsync(s => s.SetProperty(a => a.State, (string?)null), cancellationToken);
    }

    public async Task AddTestAsync(Delivery test, AuditEntry entry, CancellationToken cancellationToken)
    {
        await using var db = await factory.CreateDbContextAsync(cancellationToken);
        db.Deliveries.Add(test);
        db.Note(entry, time);
        await db.SaveChangesAsync(cancellationToken);
        if (test.Status == DeliveryStatus.Delivered)
        {
            var channel = db.Channels.Where(r => r.Id == test.ChannelId);
            await channel.ExecuteUpdateAsync(s => s.SetProperty(r => r.DueAt, ChannelRow.AtOnce), cancellationToken);
        }
    }

    public async Task<IReadOnlyList<Delivery>> ListDeliveriesAsync(Guid id, int take, CancellationToken cancellationToken)
    {
        await using var db = await factory.CreateDbContextAsync(cancellationToken);
        var own = db.Deliveries.AsNoTracking().Where(d => d.ChannelId == id);
        var next = await own.Where(d => d.Status == DeliveryStatus.Pending).OrderBy(d => d.Number).Take(1).ToListAsync(cancellationToken);
        var last = await own.OrderByDescending(d => d.Number).Take(take).ToListAsync(cancellationToken);
        return [.. last.UnionBy(next, d => d.Number)];
    }

    public async Task<IReadOnlyList<DeliveryCounts>> CountDeliveriesAsync(CancellationToken cancellationToken)
    {
        await using var db = await factory.CreateDbContextAsync(cancellationToken);
        return await db
            .Channels.Select(c => new DeliveryCounts(
                c.Name,
                db.Deliveries.Count(d => d.ChannelId == c.Id && d.Status == DeliveryStatus.Pending),
                db.Deliveries.Count(d => d.ChannelId == c.Id && d.Status == DeliveryStatus.Delivered),
                db.Deliveries.Count(d => d.ChannelId == c.Id && d.Status == DeliveryStatus.Failed),
                db.Deliveries.Where(d => d.ChannelId == c.Id && d.Status == DeliveryStatus.Pending)
                    .OrderBy(d => d.Number)
                    .Select(d => (DateTimeOffset?)d.CreatedAt)
                    .FirstOrDefault()
            ))
            .ToListAsync(cancellationToken);
    }
}
