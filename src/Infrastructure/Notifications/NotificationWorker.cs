using ClusterPanel.Core.Notifications;
using ClusterPanel.Infrastructure.Persistence;
using Microsoft.Extensions.Logging;

namespace ClusterPanel.Infrastructure.Notifications;

/// <summary>Queues the news about health, and sends deliveries. Each channel has a task of its own, so that none delays another.</summary>
internal sealed class NotificationWorker(
    AlarmStore alarms,
    DeliveryStore deliveries,
    IChannelStore channels,
    INotificationSender sender,
    TimeProvider time,
    ILogger<NotificationWorker> logger
) : PeriodicService(Interval, time)
{
    // A receiver that fails now and then must get its messages, and in order: ten minutes, and more than an hour.
    private const int FaultsBeforeOvertaking = 7;
    private const int FaultsBeforeGivingUp = 20;

    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(5);

    private readonly List<Task> _sending = [];
    private DateTimeOffset _expiredAt;

    /// <summary>Completes with the attempts that are running.</summary>
    internal Task Sending => Task.WhenAll(_sending);

    /// <summary>Sends a channel's deliveries until none is left, or the next one must wait.</summary>
    internal async Task SendAsync(Guid channelId, CancellationToken cancellationToken)
    {
        var claim = Guid.NewGuid();
        while (
            await channels.OpenAsync(channelId, cancellationToken) is var (channel, secrets)
            && await deliveries.ClaimAsync(channelId, claim, cancellationToken) is { } delivery
        )
        {
            var (first, result) = await AttemptAsync(channel, secrets, delivery);
            Delivery[] attempted = [first];

            // No status code says reliably whether the channel is broken, or the receiver dislikes this one message. Another one shows it.
            var isStuck = result.MayPass ? delivery.Attempts >= FaultsBeforeOvertaking : delivery.IsStuck;
            var mayGiveUp = !result.MayPass || first.Attempts >= FaultsBeforeGivingUp;
            if (
                result.Status == DeliveryStatus.Failed
                && isStuck
                && await deliveries.FindLaterAsync(delivery, cancellationToken) is { } later
            )
            {
                (later, result) = await AttemptAsync(channel, secrets, later);
                attempted =
                [
                    mayGiveUp && later.Status == DeliveryStatus.Delivered ? first with { Status = DeliveryStatus.Failed } : first,
                    later,
                ];
            }

            await deliveries.FinishAsync(attempted, claim, Time.GetUtcNow() + Pause(result, delivery.Attempts), CancellationToken.None);
        }
    }

    /// <summary>Starts what is due, and does not wait for receivers.</summary>
    internal async Task TickAsync(CancellationToken cancellationToken)
    {
        var due = await deliveries.ListDueAsync(cancellationToken);
        if (due.Count == 0)
        {
            // Nothing counts as reported, so the first channel learns of the trouble that clusters have by then.
            return;
        }

        if (Time.GetUtcNow() - _expiredAt > TimeSpan.FromHours(1))
        {
            await deliveries.ExpireAsync(cancellationToken);
            _expiredAt = Time.GetUtcNow();
        }

        try
        {
            due = await alarms.AdvanceAsync(cancellationToken) ? await deliveries.ListDueAsync(cancellationToken) : due;
        }
        finally
        {
            _sending.RemoveAll(task => task.IsCompleted);
            _sending.AddRange(
                due.Where(c => c.Value).Select(c => LoggedAsync(() => SendAsync(c.Key, cancellationToken), cancellationToken))
            );
        }
    }

    protected override bool BeginsAtOnce => false;

    protected override Task RunOnceAsync(CancellationToken cancellationToken) => TickAsync(cancellationToken);

    protected override Task AfterLastAsync() => Sending;

    protected override void LogFailure(Exception e) => Log.NotProcessed(logger, e);

    private async Task<(Delivery, SendResult)> AttemptAsync(NotificationChannel channel, ChannelSecrets secrets, Delivery delivery)
    {
        // A panel that stops completes the attempt. Otherwise the next one would send it again.
        var result = await sender.SendAsync(channel, secrets, delivery, CancellationToken.None);
        if (result.Problem is { } problem && problem != delivery.Problem)
        {
            Log.DeliveryProblem(logger, delivery.Id, channel.Name, problem.English);
        }

        var status = result.Status == DeliveryStatus.Delivered ? result.Status : DeliveryStatus.Pending;
        return (delivery.After(result with { Status = status }, Time.GetUtcNow()), result);
    }

    // From 5 seconds to 5 minutes after a failure. A receiver can ask for up to an hour.
    private static TimeSpan Pause(SendResult result, int earlierAttempts)
    {
        var min = result.Status != DeliveryStatus.Delivered ? Math.Min(5 * Math.Pow(2, earlierAttempts), 300) : 0;
        return TimeSpan.FromSeconds(Math.Clamp(result.RetryAfter.TotalSeconds, min, 3600));
    }
}
