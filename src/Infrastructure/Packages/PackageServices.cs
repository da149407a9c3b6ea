using ClusterPanel.Builder.Sources;
using ClusterPanel.Core.Packages;
using ClusterPanel.Infrastructure.Packages.Sources;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Options;

namespace ClusterPanel.Infrastructure.Packages;

public static class PackageServices
{
    /// <summary>Adds the reader of packages, their uploads and downloads, and the registration of packages in the settings.</summary>
    public static IServiceCollection AddPackages(this IServiceCollection services)
    {
        services.TryAddSingleton(TimeProvider.System);
        services.AddSingleton<IPackageReader, PackageReader>();
        services.AddSingleton<IPackageFolders, PackageFolders>();
        services.AddSingleton<IPackagePieces, PackagePieces>();
        services.AddSingleton<IncomingFolder>();
        services.AddSingleton<IIncomingPackages>(provider => provider.GetRequiredService<IncomingFolder>());
        services.AddSingleton<PackageIntake>();
        services.AddScoped<IncomingPackageService>();
        services.AddSingleton<ImageFolder>();
        services.AddSingleton<IImageStore>(provider => provider.GetRequiredService<ImageFolder>());
        services.AddScoped<ImageService>();
        services.AddHostedService<ImageUpkeep>();
        services.AddSingleton(provider => new SourceClient(
            provider.GetRequiredService<IOptions<PanelOptions>>().Value.LocalPackageServers
        ));
        services.AddSingleton<PackageDownload>();
        services.AddHostedService<PackageDownloads>();
        services.AddHostedService<IncomingUpkeep>();
        services.AddHostedService<PackagesAtStart>();
        services.AddHostedService<PackageUpkeep>();
        return services;
    }
}
