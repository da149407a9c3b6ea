using ClusterPanel.Core.Notifications;
using Microsoft.Extensions.DependencyInjection;

namespace ClusterPanel.Infrastructure.Notifications;

public static class NotificationServices
{
    /// <summary>Adds channels, mutes, and the background worker that sends notifications.</summary>
    public static IServiceCollection AddNotifications(this IServiceCollection services) =>
        services
            .AddSingleton<INotificationSender, NotificationSender>()
            .AddHostedService<NotificationWorker>()
            .AddScoped<ChannelService>()
            .AddScoped<MuteService>();
}
