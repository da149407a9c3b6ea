using ClusterPanel.Core.Backups;
using ClusterPanel.Core.Changes;
using Microsoft.Extensions.DependencyInjection;

namespace ClusterPanel.Infrastructure.Backups;

internal static class BackupServices
{
    public static IServiceCollection AddBackups(this IServiceCollection services) =>
        services
            .AddSingleton<IBackupFolders, BackupFolders>()
            .AddSingleton<BackupVault>()
            .AddSingleton<BackupFiles>()
            .AddHostedService<BackupFileCheck>()
            .AddSingleton<PanelBackups>()
            .AddScoped<BackupScheduler>()
            .AddScoped<BackupService>()
            .AddScoped<PanelNodeService>()
            .AddScoped<BackupTargetService>()
            .AddScoped<BackupImport>();
}
