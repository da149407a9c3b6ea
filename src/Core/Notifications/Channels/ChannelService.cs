using ClusterPanel.Core.Access;
using ClusterPanel.Core.Engine;

namespace ClusterPanel.Core.Notifications;

/// <summary>The receivers of notifications. Only Administrators change them, because they send what the panel knows elsewhere.</summary>
public sealed class ChannelService(
    IAccess access,
    IChannelStore store,
    IClusterStore clusters,
    INotificationSender sender,
    TimeProvider time
)
{
    /// <summary>All channels, by name.</summary>
    public async Task<IReadOnlyList<NotificationChannel>> ListAsync(CancellationToken cancellationToken)
    {
        await access.RequireAsync(Role.Operator, cancellationToken);
        return await store.ListAsync(cancellationToken);
    }

    /// <inheritdoc cref="IChannelStore.ListDeliveriesAsync"/>
    public async Task<IReadOnlyList<Delivery>> ListDeliveriesAsync(Guid id, int take, CancellationToken cancellationToken)
    {
        await access.RequireAsync(Role.Operator, cancellationToken);
        return await store.ListDeliveriesAsync(id, take, cancellationToken);
    }

    /// <summary>The channel with this ID.</summary>
    /// <exception cref="NotFoundException">It does not exist.</exception>
    public async Task<NotificationChannel> GetAsync(Guid id, CancellationToken cancellationToken) =>
        (await ListAsync(cancellationToken)).FirstOrDefault(c => c.Id == id)
        ?? throw new NotFoundException(NotificationMessages.ChannelMissing);

    /// <summary>Adds a channel. For a webhook without a secret, it creates one, which cannot be read again.</summary>
    /// <exception cref="InvalidInputException">A field is invalid.</exception>
    /// <exception cref="ConflictException">The name is taken.</exception>
    public async Task<(NotificationChannel Channel, string? NewSecret)> AddAsync(
        NotificationChannel channel,
        ChannelSecrets secrets,
        CancellationToken cancellationToken
    )
    {
        var actor = await access.RequireAsync(Role.Administrator, cancellationToken);
        (channel, secrets) = ChannelRules.Complete(channel, secrets, null);
        var created = channel.Kind == ChannelKind.Webhook && secrets.Secret is null ? ChannelSecrets.NewSecret() : null;
        var names = await ClusterNamesAsync(channel.Clusters ?? [], cancellationToken);
        var entry = actor.Did("channel.add", Target(channel), null, NotificationMessages.Audited(channel, names));
        await store.SaveAsync(channel, secrets with { Secret = secrets.Secret ?? created }, entry, cancellationToken);
        return (channel, created);
    }

    /// <summary>Replaces a channel.</summary>
    /// <exception cref="InvalidInputException">A field is invalid, or a secret must be entered again.</exception>
    /// <exception cref="ConflictException">The name is taken.</exception>
    /// <exception cref="NotFoundException">The channel does not exist.</exception>
    public async Task<NotificationChannel> ChangeAsync(
        NotificationChannel channel,
        ChannelSecrets secrets,
        CancellationToken cancellationToken
    )
    {
        var actor = await access.RequireAsync(Role.Administrator, cancellationToken);
        var stored = await OpenAsync(channel.Id, cancellationToken);
        (channel, secrets) = ChannelRules.Complete(channel, secrets, stored);
        var names = await ClusterNamesAsync((channel.Clusters ?? []).Except(stored.Channel.Clusters ?? []), cancellationToken);
        var entry = actor.Did(
            "channel.change",
            Target(channel),
            NotificationMessages.Audited(stored.Channel, names),
            NotificationMessages.Audited(channel, names) + (secrets == stored.Secrets ? null : NotificationMessages.AuditedSecrets)
        );
        await store.SaveAsync(channel, secrets, entry, cancellationToken);
        return channel;
    }

    /// <summary>Deletes a channel, if it exists.</summary>
    public async Task DeleteAsync(Guid id, CancellationToken cancellationToken)
    {
        var actor = await access.RequireAsync(Role.Administrator, cancellationToken);
        if ((await store.ListAsync(cancellationToken)).FirstOrDefault(c => c.Id == id) is { } channel)
        {
            await store.DeleteAsync(id, actor.Did("channel.delete", Target(channel)), cancellationToken);
        }
    }

    /// <summary>Sends a test now, ahead of pending deliveries. It is not retried.</summary>
    /// <exception cref="NotFoundException">The channel does not exist.</exception>
    public async Task<Delivery> TestAsync(Guid id, CancellationToken cancellationToken)
    {
        var actor = await access.RequireAsync(Role.Operator, cancellationToken);
        var (channel, secrets) = await OpenAsync(id, cancellationToken);
        var now = time.GetUtcNow();
        var news = new Notification(
            EventTypes.Test,
            now,
            NotificationMessages.TestTitle,
            [NotificationMessages.Test(actor.Name, channel.Name)]
        );
        var test = new Delivery(id, news, now);

        // Not cancelable, because whatever was sent needs its audit entry.
        var result = await sender.SendAsync(channel, secrets, test, CancellationToken.None);
        var arrived = result.Status == DeliveryStatus.Delivered;
        test = test.After(arrived ? result : result with { Status = DeliveryStatus.Failed }, time.GetUtcNow());
        var entry = arrived ? actor.Did("channel.test", Target(channel)) : actor.Failed("channel.test", Target(channel), result.Problem!);
        await store.AddTestAsync(test, entry, CancellationToken.None);
        return test;
    }

    private static Message Target(NotificationChannel channel) => NotificationMessages.AuditedChannel(channel.Name);

    private async Task<(NotificationChannel Channel, ChannelSecrets Secrets)> OpenAsync(Guid id, CancellationToken cancellationToken) =>
        await store.OpenAsync(id, cancellationToken) ?? throw new NotFoundException(NotificationMessages.ChannelMissing);

    private async Task<Dictionary<Guid, string>> ClusterNamesAsync(IEnumerable<Guid> required, CancellationToken cancellationToken)
    {
        var names = (await clusters.ListAsync(cancellationToken)).ToDictionary(c => c.Id, c => c.Name);
        return required.Except(names.Keys).ToList() is [var missing, ..]
            ? throw new InvalidInputException("clusters", NotificationMessages.ClusterMissing(missing))
            : names;
    }
}
