using System.Security.Authentication;
using ClusterPanel.Builder.Sources;
using ClusterPanel.Core;
using ClusterPanel.Core.Notifications;
using ClusterPanel.Infrastructure.Persistence;
using Microsoft.Extensions.Options;

namespace ClusterPanel.Infrastructure.Notifications;

/// <summary>Connects to receivers by the rules for downloads, and turns whatever goes wrong into a sentence.</summary>
internal sealed class NotificationSender(IOptions<PanelOptions> options, TimeProvider time) : INotificationSender
{
    // Two attempts must fit into the claim of a delivery.
    private static readonly TimeSpan Timeout = DeliveryStore.ClaimDuration / 3;

    public async Task<SendResult> SendAsync(
        NotificationChannel channel,
        ChannelSecrets secrets,
        Delivery delivery,
        CancellationToken cancellationToken
    )
    {
        using var timeout = new CancellationTokenSource(Timeout, time);
        using var cancellation = CancellationTokenSource.CreateLinkedTokenSource(timeout.Token, cancellationToken);
        var message = new OutgoingMessage(channel, secrets, delivery);
        try
        {
            var authorities = channel.Authorities.Length == 0 ? null : Authorities.Parse(channel.Authorities, "authorities");
            using var client = new SourceClient(options.Value.LocalPackageServers, authorities);
            return channel.Kind == ChannelKind.Email
                ? await MailSender.SendAsync(client, Authorities.Policy(authorities), message, cancellation.Token)
                : await WebhookSender.SendAsync(client, message, time.GetUtcNow(), cancellation.Token);
        }
        catch (Exception e) when (!cancellationToken.IsCancellationRequested)
        {
            var problem = timeout.IsCancellationRequested
                ? DeliveryMessages.Silent(channel.Server, Timeout.TotalSeconds)
                : Explain(e, message);
            return new(DeliveryStatus.Pending, problem);
        }
    }

    // The sentences of SourceClient give advice about packages.
    private static Message Explain(Exception exception, OutgoingMessage message)
    {
        var (server, cause) = (message.Channel.Server, message.Quote(exception.GetBaseException().Message));
        return exception switch
        {
            SourceException { IsBlocked: true } => DeliveryMessages.AddressLocal(server),
            { InnerException: AuthenticationException } or { InnerException.InnerException: AuthenticationException } =>
                DeliveryMessages.TlsFailed(server, cause),
            _ => DeliveryMessages.Unreachable(server, cause),
        };
    }
}
