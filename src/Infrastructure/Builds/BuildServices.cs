using ClusterPanel.Core.Builds;
using Microsoft.Extensions.DependencyInjection;

namespace ClusterPanel.Infrastructure.Builds;

public static class BuildServices
{
    /// <summary>Adds the builds of packages and their sources.</summary>
    public static IServiceCollection AddBuilds(this IServiceCollection services) =>
        services
            .AddSingleton<BuildFolder>()
            .AddSingleton<IBuilds>(provider => provider.GetRequiredService<BuildFolder>())
            .AddSingleton<ISourceProbe, SourceProbe>()
            .AddSingleton<BuildRun>()
            .AddHostedService<BuildWorker>()
            .AddScoped<BuildService>()
            .AddScoped<PackageSourceService>();
}
