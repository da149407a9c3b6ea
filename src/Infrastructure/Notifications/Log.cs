using Microsoft.Extensions.Logging;

namespace ClusterPanel.Infrastructure.Notifications;

internal static partial class Log
{
    [LoggerMessage(1, LogLevel.Error, "Could not process notifications; retrying.")]
    public static partial void NotProcessed(ILogger logger, Exception exception);

    [LoggerMessage(2, LogLevel.Warning, "Delivery {DeliveryId} to the channel {Channel}: {Problem}")]
    public static partial void DeliveryProblem(ILogger logger, Guid deliveryId, string channel, string problem);
}
