using ClusterPanel.Core.Access;
using ClusterPanel.Core.Backups;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.Core.Notifications;
using ClusterPanel.Core.Packages;
using ClusterPanel.Core.Pki;
using ClusterPanel.Infrastructure.Persistence.Rows;
using Microsoft.AspNetCore.DataProtection.EntityFrameworkCore;
using Microsoft.AspNetCore.Identity;
using Microsoft.AspNetCore.Identity.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore;

namespace ClusterPanel.Infrastructure.Persistence;

/// <summary>The panel's database. Stores use only this class. Only <see cref="SqlDialect"/> depends on the type of the database.</summary>
public abstract class AppDbContext(DbContextOptions options) : IdentityDbContext<AppUser>(options)
{
    public DbSet<DataProtectionKey> DataProtectionKeys => Set<DataProtectionKey>();

    internal DbSet<Host> Hosts => Set<Host>();

    internal DbSet<Credential> Credentials => Set<Credential>();

    internal DbSet<CredentialSecretRow> CredentialSecrets => Set<CredentialSecretRow>();

    internal DbSet<OfflinePackage> Packages => Set<OfflinePackage>();

    internal DbSet<Cluster> Clusters => Set<Cluster>();

    internal DbSet<ClusterHostRow> ClusterHosts => Set<ClusterHostRow>();

    internal DbSet<HostRecordRow> HostRecords => Set<HostRecordRow>();

    internal DbSet<ClusterSecretRow> ClusterSecrets => Set<ClusterSecretRow>();

    internal DbSet<SettingSecretRow> SettingSecrets => Set<SettingSecretRow>();

    internal DbSet<PersonalKubeconfig> PersonalKubeconfigs => Set<PersonalKubeconfig>();

    internal DbSet<NamespaceGrant> NamespaceGrants => Set<NamespaceGrant>();

    internal DbSet<ClusterLeaseRow> ClusterLeases => Set<ClusterLeaseRow>();

    internal DbSet<HealthPeriod> HealthPeriods => Set<HealthPeriod>();

    internal DbSet<Deployment> Deployments => Set<Deployment>();

    internal DbSet<PlanRow> Plans => Set<PlanRow>();

    internal DbSet<Attempt> Attempts => Set<Attempt>();

    internal DbSet<DeploymentRequest> DeploymentRequests => Set<DeploymentRequest>();

    internal DbSet<LogLineRow> LogLines => Set<LogLineRow>();

    internal DbSet<StreamOffsetRow> StreamOffsets => Set<StreamOffsetRow>();

    internal DbSet<ChannelRow> Channels => Set<ChannelRow>();

    internal DbSet<Delivery> Deliveries => Set<Delivery>();

    internal DbSet<AlarmRow> Alarms => Set<AlarmRow>();

    internal DbSet<BackupRow> Backups => Set<BackupRow>();

    internal DbSet<BackupTargetRow> BackupTargets => Set<BackupTargetRow>();

    internal DbSet<BackupSchedule> BackupSchedules => Set<BackupSchedule>();

    internal DbSet<ApplyRow> Applies => Set<ApplyRow>();

    internal DbSet<ApiToken> ApiTokens => Set<ApiToken>();

    internal DbSet<AuditEntry> AuditEntries => Set<AuditEntry>();

    internal DbSet<RepeatedRequestRow> RepeatedRequests => Set<RepeatedRequestRow>();

    internal DbSet<SettingRow> Settings => Set<SettingRow>();

    internal abstract SqlDialect Dialect { get; }

    // Set here and not in Identity's options, so that the model is the same at design time and at run time.
    protected override Version SchemaVersion => IdentitySchemaVersions.Version3;

    protected override void ConfigureConventions(ModelConfigurationBuilder configurationBuilder)
    {
        configurationBuilder.Properties<DateTimeOffset>().HaveConversion<UtcMicroseconds>();
        configurationBuilder.Properties<Enum>().HaveConversion<string>();
        configurationBuilder.Properties<HostKey>().HaveConversion<CachedJsonColumn<HostKey>, JsonColumnComparer<HostKey>>();
        configurationBuilder.Properties<HostFacts>().HaveConversion<CachedJsonColumn<HostFacts>, JsonColumnComparer<HostFacts>>();
        configurationBuilder
            .Properties<PackageManifest>()
            .HaveConversion<JsonColumn<PackageManifest>, JsonColumnComparer<PackageManifest>>();
        configurationBuilder.Properties<ClusterSpec>().HaveConversion<CachedJsonColumn<ClusterSpec>, JsonColumnComparer<ClusterSpec>>();
        configurationBuilder.Properties<StepFailure>().HaveConversion<JsonColumn<StepFailure>, JsonColumnComparer<StepFailure>>();
    }

    protected override void OnModelCreating(ModelBuilder builder)
    {
        base.OnModelCreating(builder);
        builder.ApplyConfigurationsFromAssembly(typeof(AppDbContext).Assembly);
    }
}
