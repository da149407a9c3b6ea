using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Monitoring;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;

namespace ClusterPanel.Infrastructure.Clusters;

public static class ClusterApiServices
{
    /// <summary>Adds <see cref="IClusterApi"/> and the background service that keeps <see cref="ClusterViews"/> current.</summary>
    public static IServiceCollection AddClusterApi(this IServiceCollection services)
    {
        services.TryAddSingleton(TimeProvider.System);
        services.AddSingleton<ClusterApi>();
        services.AddSingleton<IClusterApi>(provider => provider.GetRequiredService<ClusterApi>());
        services.AddSingleton<IClusterRights, ClusterRights>();
        services.AddSingleton<ClusterViews>();
        services.AddSingleton<HostContacts>();
        services.AddTransient<NodeConnections>();
        services.AddHostedService<ClusterWatch>();
        services.AddHostedService<HostWatch>();
        services.AddHostedService<HealthRecording>();
        return services;
    }
}
