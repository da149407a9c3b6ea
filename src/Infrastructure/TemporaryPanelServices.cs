using ClusterPanel.Core.Engine;
using ClusterPanel.Infrastructure.Backups;
using ClusterPanel.Infrastructure.Builds;
using ClusterPanel.Infrastructure.Clusters;
using ClusterPanel.Infrastructure.Deployments;
using ClusterPanel.Infrastructure.Packages.Sources;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Hosting;

namespace ClusterPanel.Infrastructure;

public static class TemporaryPanelServices
{
    /// <summary>
    /// Removes the background work that a command has not asked for. It would stop halfway when the command ends.
    /// </summary>
    /// <param name="services">Those of a whole panel.</param>
    /// <param name="changes">False if the command only reads.</param>
    public static void LimitToCommand(this IServiceCollection services, bool changes)
    {
        Type[] reading = [typeof(ClusterWatch), typeof(BackupWorker)];
        Type[] changing = [typeof(DeploymentWorker), typeof(ApplyWorker), typeof(BuildWorker), typeof(PackageDownloads)];
        var needed = changes ? reading.Concat(changing) : reading;
        services
            .Where(s => s.ServiceType == typeof(IHostedService) && s.ImplementationType?.IsSubclassOf(typeof(BackgroundService)) == true)
            .ExceptBy(needed, s => s.ImplementationType)
            .ToList()
            .ForEach(s => services.Remove(s));
        services.Replace(ServiceDescriptor.Singleton(new WorkScope(isLimited: true)));
        if (changes)
        {
            services.AddHostedService<BackupAfterCommand>();
        }
    }
}
