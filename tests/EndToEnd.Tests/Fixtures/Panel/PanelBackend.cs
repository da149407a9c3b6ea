using ClusterPanel.Core.Access;
using ClusterPanel.Core.Backups;
using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.Core.Notifications;
using ClusterPanel.Core.Packages;
using ClusterPanel.Core.Preflight;
using ClusterPanel.Infrastructure;
using ClusterPanel.Infrastructure.Clusters;
using ClusterPanel.Infrastructure.Packages;
using ClusterPanel.Infrastructure.Ssh;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace ClusterPanel.EndToEnd.Tests.Fixtures;

/// <summary>
/// The panel's own services with the panel's database, in the test's process and without the background worker: what a page does, without
/// the page. A <see cref="PanelProcess"/> does the work, which it claims from the database.
/// </summary>
internal sealed class PanelBackend : IAsyncDisposable
{
    private readonly ServiceProvider _services;

    private PanelBackend(ServiceProvider services) => _services = services;

    public IHostStore Inventory => _services.GetRequiredService<IHostStore>();

    public HostService Hosts => _services.GetRequiredService<HostService>();

    public CredentialService Credentials => _services.GetRequiredService<CredentialService>();

    public PackageService Packages => _services.GetRequiredService<PackageService>();

    public IPackageStore PackageStore => _services.GetRequiredService<IPackageStore>();

    public PackageRemoval Removal => _services.GetRequiredService<PackageRemoval>();

    public IPackagePieces Pieces => _services.GetRequiredService<IPackagePieces>();

    public PreflightService Preflight => _services.GetRequiredService<PreflightService>();

    public HostFixService Fixes => _services.GetRequiredService<HostFixService>();

    public DeploymentService Deployments => _services.GetRequiredService<DeploymentService>();

    public ClusterChangeService Changes => _services.GetRequiredService<ClusterChangeService>();

    public UpgradeService Upgrades => _services.GetRequiredService<UpgradeService>();

    public ClusterService Clusters => _services.GetRequiredService<ClusterService>();

    public BackupService Backups => _services.GetRequiredService<BackupService>();

    public IBackupStore BackupStore => _services.GetRequiredService<IBackupStore>();

    public AdminKubeconfigService AdminKubeconfig => _services.GetRequiredService<AdminKubeconfigService>();

    public PersonalKubeconfigService Kubeconfigs => _services.GetRequiredService<PersonalKubeconfigService>();

    public IAccountStore Accounts => _services.GetRequiredService<IAccountStore>();

    public ITokenStore Tokens => _services.GetRequiredService<ITokenStore>();

    public BackupImport Import => _services.GetRequiredService<BackupImport>();

    public IClusterApi Api => _services.GetRequiredService<IClusterApi>();

    public HostsHealthService Health => _services.GetRequiredService<HostsHealthService>();

    public MemberReader Members => _services.GetRequiredService<MemberReader>();

    public ClusterCertificateService Certificates => _services.GetRequiredService<ClusterCertificateService>();

    public IDeploymentStore Journal => _services.GetRequiredService<IDeploymentStore>();

    public IDeploymentLeases Leases => _services.GetRequiredService<IDeploymentLeases>();

    public IClusterStore ClusterStore => _services.GetRequiredService<IClusterStore>();

    public IHealthHistoryStore History => _services.GetRequiredService<IHealthHistoryStore>();

    public IChannelStore Channels => _services.GetRequiredService<IChannelStore>();

    public ILogLineStore Log => _services.GetRequiredService<ILogLineStore>();

    public static async Task<PanelBackend> OpenAsync(string dataDirectory, string? connectionString)
    {
        var configuration = new ConfigurationBuilder()
            .AddInMemoryCollection(
                new Dictionary<string, string?>
                {
                    ["Panel:DataDirectory"] = dataDirectory,
                    ["Panel:MasterKeyFile"] = connectionString is null ? "" : Path.Combine(dataDirectory, "master.key"),
                    ["Database:ConnectionString"] = connectionString ?? "",
                }
            )
            .Build();
        var services = new ServiceCollection();
        services.AddLogging();
        services.AddPersistence(configuration);
        services.AddPanelIdentity();
        services.AddAuthentication();
        services.AddSsh();
        services.AddPackages();
        services.AddClusterApi();

        // A page or a program would have signed in.
        services.AddSingleton<IAccess>(new FakeAccess());
        services.AddDeployments(configuration);
        foreach (var worker in services.Where(s => s.ServiceType == typeof(IHostedService)).ToList())
        {
            services.Remove(worker);
        }

        var provider = services.BuildServiceProvider();
        await provider.StartDatabaseAsync(CancellationToken.None);
        return new PanelBackend(provider);
    }

    /// <summary>Approves the key that a host presents, and reads its facts.</summary>
    public async Task<Core.Hosts.Host> ApproveAsync(Core.Hosts.Host host)
    {
        var seen = await Hosts.ReadKeyAsync(host.Id, CancellationToken.None);
        Assert.Null(seen.LastError);
        await Hosts.TrustAsync(host.Id, seen.SeenKey!.Fingerprint, false, CancellationToken.None);
        return await Hosts.ProbeAsync(host.Id, CancellationToken.None);
    }

    public ValueTask DisposeAsync() => _services.DisposeAsync();
}
