using ClusterPanel.Core.Access;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Packages;
using ClusterPanel.Infrastructure.Persistence;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace ClusterPanel.Infrastructure.Tests.Persistence;

/// <summary>The persistence services of one panel process. Several on the same settings are several processes with one database.</summary>
public sealed class TestPanel : IAsyncDisposable
{
    /// <summary>For data that the test itself stores.</summary>
    public static AuditEntry Seeded => Actor.Panel.Did("test.seed", "the test");

    private readonly ServiceProvider _services;

    internal TestPanel(IReadOnlyDictionary<string, string?> settings, TimeProvider? time = null, SqliteJournal? journal = null)
    {
        var configuration = new ConfigurationBuilder().AddInMemoryCollection(settings).Build();
        var services = new ServiceCollection()
            .AddSingleton(time ?? TimeProvider.System)
            .AddLogging(l => l.SetMinimumLevel(LogLevel.None))
            .AddPersistence(configuration)
            .AddPanelIdentity();
        services.AddAuthentication();
        if (journal is not null)
        {
            services.AddSingleton(journal);
        }

        _services = services.BuildServiceProvider(validateScopes: true);
    }

    public IHostStore Hosts => Get<IHostStore>();

    public ICredentialStore Credentials => Get<ICredentialStore>();

    public IPackageStore Packages => Get<IPackageStore>();

    public IClusterStore Clusters => Get<IClusterStore>();

    public IDeploymentStore Deployments => Get<IDeploymentStore>();

    public IDeploymentLeases Leases => Get<IDeploymentLeases>();

    public ILogLineStore Log => Get<ILogLineStore>();

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    public static async Task<TestPanel> StartAsync(TestSettings settings)
    {
        var panel = new TestPanel(settings.ToConfiguration());
        await panel.StartAsync();
        return panel;
    }

    public Task StartAsync() => _services.StartDatabaseAsync(Stop);

    public T Get<T>()
        where T : notnull => _services.GetRequiredService<T>();

    public IServiceScope CreateScope() => _services.CreateScope();

    public AppDbContext OpenDatabase() => Get<IDbContextFactory<AppDbContext>>().CreateDbContext();

    public async Task<int> ExecuteAsync(FormattableString sql)
    {
        await using var db = OpenDatabase();
        return await db.Database.ExecuteSqlAsync(sql, Stop);
    }

    public async Task<long> CountAsync(FormattableString sql)
    {
        await using var db = OpenDatabase();
        return (await db.Database.SqlQuery<long>(sql).ToListAsync(Stop)).Single();
    }

    /// <summary>Simulates holders that stopped renewing their leases long ago.</summary>
    public Task ExpireLeasesAsync() => ExecuteAsync($"""UPDATE "ClusterLeases" SET "ExpiresAt" = 1""");

    /// <summary>A stored credential.</summary>
    public async Task<Credential> AddCredentialAsync()
    {
        var credential = Sample.Credential();
        await Credentials.AddAsync(credential, new CredentialSecrets { Password = "secret" }, TestPanel.Seeded, Stop);
        return credential;
    }

    /// <summary>Stored hosts.</summary>
    public async Task<IReadOnlyList<Host>> AddHostsAsync(int count)
    {
        var credential = await AddCredentialAsync();
        var hosts = Enumerable.Range(0, count).Select(_ => Sample.Host(credential.Id)).ToList();
        await Hosts.AddAsync(hosts, TestPanel.Seeded, Stop);
        return hosts;
    }

    /// <summary>A stored cluster on one host, with its queued deployment.</summary>
    public async Task<(Cluster Cluster, Deployment Deployment)> AddClusterAsync()
    {
        var package = Sample.Package();
        await Packages.AddAsync(package, TestPanel.Seeded, Stop);
        var cluster = Sample.Cluster(package, await AddHostsAsync(1));
        var deployment = Sample.Deployment(cluster);
        await Deployments.CreateClusterAsync(cluster, deployment, Sample.Plan(cluster), null, TestPanel.Seeded, Stop);
        return (cluster, deployment);
    }

    /// <summary>Stores a cluster with its queued deployment.</summary>
    public Task CreateClusterAsync(Cluster cluster) =>
        Deployments.CreateClusterAsync(cluster, Sample.Deployment(cluster), Sample.Plan(cluster), null, TestPanel.Seeded, Stop);

    /// <summary>Claims a queued deployment and ends it with this status.</summary>
    public async Task FinishAsync(DeploymentStatus status)
    {
        var lease = (await Leases.ClaimAsync("me", Stop))!;
        await (
            status == DeploymentStatus.Succeeded
                ? Leases.SucceedAsync(lease, (await Clusters.FindAsync(lease.ClusterId, Stop))!.Spec, null, Stop)
                : Leases.FinishAsync(lease, status, "reason", Stop)
        );
    }

    public ValueTask DisposeAsync() => _services.DisposeAsync();
}
