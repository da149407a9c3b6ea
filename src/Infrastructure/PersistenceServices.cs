using ClusterPanel.Core.Access;
using ClusterPanel.Core.Backups;
using ClusterPanel.Core.Builds;
using ClusterPanel.Core.Changes;
using ClusterPanel.Core.ClusterFiles;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.Core.Notifications;
using ClusterPanel.Core.Packages;
using ClusterPanel.Infrastructure.Persistence;
using ClusterPanel.Infrastructure.Secrets;
using Microsoft.AspNetCore.DataProtection;
using Microsoft.AspNetCore.DataProtection.KeyManagement;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Options;

namespace ClusterPanel.Infrastructure;

public static class PersistenceServices
{
    /// <summary>Registers the database and its stores, and opens nothing. Settings: sections <c>Panel</c> and <c>Database</c>.</summary>
    public static IServiceCollection AddPersistence(this IServiceCollection services, IConfiguration configuration)
    {
        services.Configure<PanelOptions>(configuration.GetSection(PanelOptions.Section));
        services.Configure<DatabaseOptions>(configuration.GetSection(DatabaseOptions.Section));
        services.TryAddEnumerable(ServiceDescriptor.Singleton<IValidateOptions<PanelOptions>, PanelOptionsValidator>());
        services.TryAddEnumerable(ServiceDescriptor.Singleton<IValidateOptions<DatabaseOptions>, DatabaseOptionsValidator>());
        services.TryAddSingleton(TimeProvider.System);

        // Identity needs the scoped context. Stores create their own.
        services.AddSingleton<AppDbContextFactory>();
        services.AddSingleton<IDbContextFactory<AppDbContext>>(provider => provider.GetRequiredService<AppDbContextFactory>());
        services.AddScoped(provider => provider.GetRequiredService<AppDbContextFactory>().CreateUnpooled());

        services.AddHealthChecks().AddCheck<DatabaseHealth>("database", timeout: TimeSpan.FromSeconds(3));
        services.AddSingleton<SettingStore>();
        services.AddSingleton<IPackageSourceStore, PackageSourceStore>();
        services.AddSingleton<PanelId>();
        services.AddSingleton<FingerprintKey>();
        services.TryAddSingleton(provider =>
            provider
                .GetRequiredService<PanelId>()
                .ToIdentity(
                    configuration["Panel:Listen"],
                    provider.GetRequiredService<IOptions<PanelOptions>>().Value.BackupDirectory,
                    provider.GetRequiredService<MasterKeyFile>().FilePath
                )
        );
        services.TryAddSingleton<SqliteJournal>();
        services.AddSingleton<DatabaseStart>();
        services.AddSingleton<DatabaseBackup>();
        services.AddSingleton<UpgradeCopy>();
        services.AddSingleton<EarlierData>();
        services.AddSingleton<AuditStore>();
        services.AddSingleton<IAuditStore>(provider => provider.GetRequiredService<AuditStore>());
        services.AddSingleton<IRepeatedRequests, RepeatedRequests>();
        services.AddSingleton<ITokenStore, TokenStore>();
        services.AddSingleton<IChannelStore, ChannelStore>();
        services.AddSingleton<DeliveryStore>();
        services.AddSingleton<AlarmStore>();
        services.AddSingleton<IMuteStore>(provider => provider.GetRequiredService<AlarmStore>());
        services.AddSingleton<BackupStore>();
        services.AddSingleton<IBackupStore>(provider => provider.GetRequiredService<BackupStore>());
        services.TryAddSingleton(new WorkScope());
        services.AddSingleton<RoutineDeployments>();
        services.AddSingleton<IApplyStore, ApplyStore>();
        services.AddSingleton<IHostStore, HostStore>();
        services.AddSingleton<ICredentialStore, CredentialStore>();
        services.AddSingleton<IPackageStore, PackageStore>();
        services.AddSingleton<IClusterStore, ClusterStore>();
        services.AddSingleton<IKubeconfigStore, KubeconfigStore>();
        services.AddSingleton<IGrantStore, GrantStore>();
        services.AddSingleton<IHealthHistoryStore, HealthHistoryStore>();
        services.AddSingleton<IDeploymentStore, DeploymentStore>();
        services.AddSingleton<SharedWrites>();
        services.AddSingleton<IDeploymentLeases, DeploymentLeases>();
        services.AddSingleton<LogLineStore>();
        services.AddSingleton<ILogLineStore>(provider => provider.GetRequiredService<LogLineStore>());
        return services.AddSecrets();
    }

    /// <summary>Migrates the database and verifies that its secrets can be read. Must complete before the host runs.</summary>
    /// <exception cref="StartRefusedException">The panel must not start. The message is for the operator.</exception>
    public static Task StartDatabaseAsync(this IServiceProvider services, CancellationToken cancellationToken) =>
        services.GetRequiredService<DatabaseStart>().RunAsync(cancellationToken);

    /// <summary>Changes the master key. Panels on the same database continue to run.</summary>
    /// <returns>The result as text for the operator.</returns>
    /// <exception cref="StartRefusedException">The key cannot be changed. The message is for the operator.</exception>
    public static Task<string> RotateMasterKeyAsync(
        this IServiceProvider services,
        bool prepareOnly,
        CancellationToken cancellationToken
    ) => services.GetRequiredService<MasterKeyRotation>().RunAsync(prepareOnly, cancellationToken);

    /// <summary>Writes a backup of the database, without the master key. Panels may use the database meanwhile.</summary>
    /// <exception cref="StartRefusedException">The backup failed. The message is for the operator.</exception>
    public static Task BackUpDatabaseAsync(this IServiceProvider services, Stream output, CancellationToken cancellationToken) =>
        services.GetRequiredService<DatabaseBackup>().SaveAsync(output, cancellationToken);

    /// <summary>Replaces the database with a backup. No panel may run meanwhile.</summary>
    /// <exception cref="StartRefusedException">Nothing was restored. The message is for the operator.</exception>
    public static Task RestoreDatabaseAsync(this IServiceProvider services, Stream input, CancellationToken cancellationToken) =>
        services
            .GetRequiredService<DatabaseBackup>()
            .RestoreAsync(input, Environment.GetEnvironmentVariable(DatabaseBackup.KeyVariable), cancellationToken);

    /// <summary>A line with the fingerprint and the key for each recovery key in the data directory. Needs no database.</summary>
    /// <exception cref="StartRefusedException">The master key opens none. The message is for the operator.</exception>
    public static string ListRecoveryKeys(this IServiceProvider services) =>
        services.GetRequiredService<WrappedKeys>().ReadRecoveryKeys() is [_, ..] keys
            ? string.Join('\n', keys.Select(key => $"{RecoveryKey.Fingerprint(key)} {key}").Order(StringComparer.Ordinal))
            : throw new StartRefusedException(
                "The data directory has no recovery key that the master key opens. The panel keeps one there from its first backup on."
            );

    /// <summary>If the database is empty where a panel has left keys or backups: the data directory, and the newest backup.</summary>
    public static Task<(string Directory, string? Backup)?> FindEarlierDataAsync(
        this IServiceProvider services,
        CancellationToken cancellationToken
    ) => services.GetRequiredService<EarlierData>().FindAsync(cancellationToken);

    private static IServiceCollection AddSecrets(this IServiceCollection services)
    {
        services.AddSingleton<ServingCertificate>();
        services.AddSingleton<MasterKeyFile>();
        services.AddSingleton<WrappedKeys>();
        services.AddSingleton<KeysOfBackups>();
        services.AddSingleton<KnownMasterKeys>();
        services.AddSingleton<MasterKeyXmlEncryptor>();
        services.AddSingleton<KeyRing>();
        services.AddSingleton<MasterKeyRotation>();
        services.AddSingleton<SecretProtector>();
        services.AddSingleton<Canary>();
        services.AddDataProtection().SetApplicationName("ClusterPanel");
        services
            .AddOptions<KeyManagementOptions>()
            .Configure<KeyRing, MasterKeyXmlEncryptor>(
                (options, ring, encryptor) =>
                {
                    options.XmlRepository = ring;
                    options.XmlEncryptor = encryptor;
                }
            );
        return services;
    }
}
