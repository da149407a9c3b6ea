using ClusterPanel.Core.Access;
using ClusterPanel.Core.Changes;
using ClusterPanel.Core.ClusterFiles;
using ClusterPanel.Core.Compatibility;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.Core.Packages;
using ClusterPanel.Core.Pki;
using ClusterPanel.Core.Preflight;
using ClusterPanel.Infrastructure.Auditing;
using ClusterPanel.Infrastructure.Backups;
using ClusterPanel.Infrastructure.Clusters;
using ClusterPanel.Infrastructure.Deployments;
using ClusterPanel.Infrastructure.Identity;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Options;

namespace ClusterPanel.Infrastructure;

public static class DeploymentServices
{
    /// <summary>Registers Core's services and the background worker that runs deployments.</summary>
    public static IServiceCollection AddDeployments(this IServiceCollection services, IConfiguration configuration)
    {
        services.AddOptions<LogOptions>().Bind(configuration.GetSection(LogOptions.Section)).ValidateOnStart();
        services.TryAddEnumerable(ServiceDescriptor.Singleton<IValidateOptions<LogOptions>, LogOptionsValidator>());
        services.AddSingleton(provider => new LogLimits(
            provider.GetRequiredService<IOptions<LogOptions>>().Value.MaxMebibytesPerCommand * 1024L * 1024
        ));
        services.AddOptions<AuditOptions>().Bind(configuration.GetSection(AuditOptions.Section)).ValidateOnStart();
        services.TryAddEnumerable(ServiceDescriptor.Singleton<IValidateOptions<AuditOptions>, AuditOptionsValidator>());
        services.AddOptions<CertificateOptions>().Bind(configuration.GetSection(CertificateOptions.Section)).ValidateOnStart();
        services.TryAddEnumerable(ServiceDescriptor.Singleton<IValidateOptions<CertificateOptions>, CertificateOptionsValidator>());
        services.AddSingleton(provider => new CertificateLimits(
            provider.GetRequiredService<IOptions<CertificateOptions>>().Value.WarnDays
        ));
        services.TryAddSingleton(TimeProvider.System);
        services.AddSingleton<ITryLimits, TryLimits>();
        services.AddSingleton(EarlierPlans.Catalog);
        services.AddSingleton(new RsaKeys());
        services.AddScoped<DeploymentRunner>();
        services.AddScoped<IHealthVerdicts, HealthVerdicts>();
        services.AddSingleton<WaitingDeployments>();
        services.AddScoped<QueueingService>();
        services.AddScoped<DeploymentService>();
        services.AddScoped<ClusterChangeService>();
        services.AddScoped<ClusterResolver>();
        services.AddScoped<UpgradeService>();
        services.AddScoped<HostLeftovers>();
        services.AddSingleton<MemberReader>();
        services.AddSingleton<ShownNamesReader>();
        services.AddScoped<HostsHealthService>();
        services.AddSingleton<EditWatch>();
        services.AddScoped<AdoptionService>();
        services.AddSingleton<CertificateReader>();
        services.AddScoped<ClusterCertificateService>();
        services.AddScoped<HostService>();
        services.AddScoped<HostScanService>();
        services.AddScoped<CredentialService>();
        services.AddScoped<PublicKeyService>();
        services.AddScoped<PackageService>();
        services.AddScoped<PackageRemoval>();
        services.AddSingleton<NeededFiles>();
        services.AddScoped<PreflightService>();
        services.AddScoped<HostFixService>();
        services.AddSingleton<SharedReadings>();
        services.AddScoped<DiagnosisService>();
        services.AddScoped<WhatIfService>();
        services.AddScoped<VolumeService>();
        services.AddScoped<ClusterService>();
        services.AddScoped<AdminKubeconfigService>();
        services.AddScoped<PersonalKubeconfigService>();
        services.AddSingleton<KubeconfigBindings>();
        services.AddScoped<GrantService>();
        services.AddHostedService<KubeconfigRevocation>();
        services.AddScoped<HealthHistoryService>();
        services.AddScoped<AuditService>();
        services.AddScoped<Delegation>();
        services.AddScoped<FileComparer>();
        services.AddScoped<FilePlanner>();
        services.AddScoped<ClusterFileService>();
        services.AddScoped<ApplyService>();
        services.AddScoped<ApplyRunner>();
        services.AddHostedService<ApplyWorker>();
        services.AddBackups();
        services.AddHostedService<BackupWorker>();
        services.AddScoped<DailyTests>();
        services.AddHostedService<DailyTestWorker>();
        services.AddHostedService<DeploymentWorker>();
        services.AddHostedService<WaitingDeploymentsCheck>();
        services.AddHostedService<LogRetention>();
        services.AddHostedService<AuditUpkeep>();
        return services;
    }
}
