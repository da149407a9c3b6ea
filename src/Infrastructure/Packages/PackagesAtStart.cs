using ClusterPanel.Core;
using ClusterPanel.Core.Packages;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace ClusterPanel.Infrastructure.Packages;

/// <summary>Registers the packages in the settings (<c>Panel:Packages:0</c> and so on). The panel's start does not wait for it.</summary>
public sealed class PackagesAtStart(IServiceScopeFactory scopes, IOptions<PanelOptions> options, ILogger<PackagesAtStart> logger)
    : BackgroundService
{
    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        foreach (var path in options.Value.Packages)
        {
            await using var scope = scopes.CreateAsyncScope();
            var registered = await scope.ServiceProvider.GetRequiredService<IPackageStore>().ListAsync(stoppingToken);
            if (registered.Any(p => p.Path == path.Trim() && p.Obstacle is null))
            {
                continue;
            }

            try
            {
                var package = await scope.ServiceProvider.GetRequiredService<PackageService>().RegisterSettingAsync(path, stoppingToken);
                Log.Registered(logger, package.FileName, package.Manifest.Version.ToString());
            }
            catch (ConflictException)
            {
                // The package was registered at another path.
            }
            catch (InvalidInputException e)
            {
                Log.NotRegistered(logger, path, e.Message);
            }
        }
    }
}
