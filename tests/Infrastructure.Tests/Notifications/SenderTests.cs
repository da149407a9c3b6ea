using ClusterPanel.Core.Notifications;
using ClusterPanel.Infrastructure.Notifications;
using ClusterPanel.Infrastructure.Tests.Persistence;
using Microsoft.Extensions.Options;
using Microsoft.Extensions.Time.Testing;

namespace ClusterPanel.Infrastructure.Tests.Notifications;

/// <summary>The real sender, with a clock that stands still.</summary>
public abstract class SenderTests
{
    protected static CancellationToken Stop => TestContext.Current.CancellationToken;

    protected FakeTimeProvider Time { get; } = new(Sample.Noon);

    protected PanelOptions Settings { get; } = new() { LocalPackageServers = { "127.0.0.1", "localhost" } };

    protected Guid Id { get; } = Guid.NewGuid();

    protected int Attempts { get; set; }

    protected Notification News { get; set; } = new(EventTypes.HealthChanged, Sample.Noon, "Blue is down", ["h2 does not respond."]);

    protected Task<SendResult> SendAsync(NotificationChannel channel, ChannelSecrets secrets) =>
        new NotificationSender(Options.Create(Settings), Time).SendAsync(
            channel,
            secrets,
            new(channel.Id, News, News.At) { Id = Id, Attempts = Attempts },
            Stop
        );
}
