using System.Collections.Concurrent;
using System.Text.Json;
using ClusterPanel.Core.Backups;
using ClusterPanel.Core.Builds;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.Core.Notifications;
using ClusterPanel.Core.Packages;
using ClusterPanel.Core.Pki;
using ClusterPanel.Infrastructure.Persistence;
using ClusterPanel.Web.Tests.Api;
using ClusterPanel.Web.Tests.Fakes;
using ClusterPanel.Web.Tests.Inputs;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.TestHost;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;

namespace ClusterPanel.Web.Tests.Dependents;

/// <summary>
/// The <see cref="PanelSeed"/>, in which the cluster prod depends on all that it can: an image, the bastion "jump", eve's kubeconfig, its
/// only verified backup on the target "far", and one of an earlier version on the target "old". Hosts and targets are in memory.
/// </summary>
public sealed class DependentsPanel : InputPanel
{
    public const string HostPassword = "canary-5d1f";

    private readonly ConcurrentDictionary<string, MemoryFolder> _folders = new();
    private Dictionary<string, string> _ids = [];
    private ApiClient _client = null!;

    /// <summary>The password that all hosts accept.</summary>
    public string Accepted { get; set; } = HostPassword;

    public OwnImage Image { get; private set; } = null!;

    private static CancellationToken Stop => Xunit.TestContext.Current.CancellationToken;

    public Guid IdOf(string name) => Guid.Parse(_ids[name]);

    /// <summary>The files in a folder of the SFTP server.</summary>
    public MemoryFolder Folder(string name) => _folders.GetOrAdd(name, _ => new());

    /// <summary>The body of a request for a target in this folder.</summary>
    public static string TargetIn(string folder, string name = "far") =>
        $$$"""{"name":"{{{name}}}","sftp":{"host":"a.invalid","user":"a","folder":"{{{folder}}}","hostKey":"{{{MemoryFolder.HostKey}}}"}}""";

    public override async ValueTask InitializeAsync()
    {
        await base.InitializeAsync();
        await EnsureUserAsync(Stop);
        _ids = new(await new PanelSeed(Services, Stop).PlantAsync());
        _client = new(NewBrowser(await NewTokenAsync(Stop)));
        await Get<IBackupStore>().SaveRecoveryKeyAsync(RecoveryKey.Create(), Samples.Seeded, Stop);
        await AddBackupAsync("last", await AddTargetAsync("far"), isVerified: true);
        await AddBackupAsync("older", await AddTargetAsync("old"), isVerified: false, "v1.19.1");
        await AddPackageAsync("earlier", m => m with { Version = KubernetesVersion.Parse("v1.19.1") });
        await AddImageAndBastionAsync();
        await AddKubeconfigAsync("kubeconfig");
    }

    public override async ValueTask DisposeAsync()
    {
        _client?.Dispose();
        await base.DisposeAsync();
    }

    public T Get<T>()
        where T : notnull => Services.GetRequiredService<T>();

    /// <summary>Sends a request such as "DELETE /hosts/{master1}" as an administrator. Names in braces stand for IDs.</summary>
    public async Task<(int Status, JsonElement Body)> SendAsync(string request, string? json = null)
    {
        var words = Fill(request).Split(' ');
        return await _client.SendAsync(new(words[0]), words[1], json is null ? null : JsonElement.Parse(Fill(json)));
    }

    /// <summary>Adds something with a request, and remembers its ID under a name.</summary>
    public async Task AddAsync(string name, string request, string? json = null)
    {
        var (status, body) = await SendAsync(request, json);
        Assert.True(status < 300, $"{request}: {status} {body}");
        _ids[name] = body.GetProperty("id").GetString()!;
    }

    public void Remember(string name, Guid id) => _ids[name] = id.ToString();

    public async Task<IReadOnlyList<HealthFinding>> FindMissingAsync() =>
        await Get<NeededFiles>().FindMissingAsync((await Get<IClusterStore>().FindAsync(IdOf("prod"), Stop))!, Stop);

    /// <summary>Asserts that prod has its files, that its backups open, and that the panel can log in to its first nodes.</summary>
    public async Task AssertWorksAsync()
    {
        foreach (var backup in (string[])["last", "older"])
        {
            Assert.Equal(1, await Get<BackupVault>().ReadAsync(IdOf(backup), content => Task.FromResult(content.ReadByte()), Stop));
        }

        Assert.Empty(await FindMissingAsync());
        foreach (var name in (string[])["master1", "worker1", "jump"])
        {
            var host = (await Get<IHostStore>().FindAsync(IdOf(name), Stop))!;
            var (credential, secrets) = await Get<ICredentialStore>().OpenAsync(host.CredentialId, Stop);
            await using var session = await Get<IHostSessions>().OpenAsync(host, credential, secrets, Stop);
        }
    }

    public async Task<Guid> AddTargetAsync(string name)
    {
        var target = new BackupTarget(name) { Sftp = new("a.invalid", 22, "a", name, MemoryFolder.HostKey) };
        await Get<IBackupStore>().SaveTargetAsync(target, new("secret"), Samples.Seeded, Stop);
        Remember(name, target.Id);
        return target.Id;
    }

    /// <summary>Adds a backup of prod that is newer than all others.</summary>
    public async Task<Backup> AddBackupAsync(string name, Guid target, bool isVerified, string version = "v1.20.2")
    {
        var store = Get<IBackupStore>();
        var backup = new Backup(Guid.NewGuid(), IdOf("prod"), "prod", BackupOrigin.Requested)
        {
            TakenAt = TimeProvider.System.GetUtcNow(),
            Version = KubernetesVersion.Parse(version),
        };
        await store.SaveScheduleAsync(new(backup.ClusterId) { TargetId = target }, Samples.Seeded, Stop);
        backup = await Get<BackupVault>().SaveAsync(backup, "tar", to => to.WriteAsync(new byte[] { 1 }, Stop).AsTask(), Stop);
        await store.SaveScheduleAsync(new(backup.ClusterId), Samples.Seeded, Stop);
        if (isVerified)
        {
            await Get<BackupVault>().MarkVerifiedAsync(backup.Id, new Dictionary<string, int>(), Stop);
        }

        Remember(name, backup.Id);
        return backup;
    }

    /// <summary>Adds a package whose file lies where uploaded ones do.</summary>
    public async Task<OfflinePackage> AddPackageAsync(string name, Func<PackageManifest, PackageManifest> change)
    {
        var id = Guid.NewGuid();
        var path = Path.Combine(Directory.CreateDirectory(Path.Combine(DataDirectory, "packages", $"{id:N}")).FullName, $"{name}.tar.gz");
        await File.WriteAllTextAsync(path, "x", Stop);
        var package = new OfflinePackage
        {
            Id = id,
            FileName = Path.GetFileName(path),
            Path = path,
            Size = 1,
            Sha256 = $"{id:N}{id:N}",
            Manifest = change(Samples.Package().Manifest) with { FileTime = File.GetLastWriteTimeUtc(path) },
        };
        Remember(name, id);
        return await Get<IPackageStore>().AddAsync(package, Samples.Seeded, Stop);
    }

    /// <summary>Queues a build, which never runs here.</summary>
    public async Task AddBuildAsync(string name)
    {
        await AddPackageAsync($"{name}-basis", m => m with { Version = KubernetesVersion.Parse("v1.33.1") });
        await AddAsync(name, "POST /packages/builds", $$"""{"version":"1.34","basedOn":"{{IdOf($"{name}-basis")}}"}""");
        Assert.Contains(Get<IBuilds>().List(), b => b.Id == IdOf(name));
    }

    public async Task AddChannelAsync(string name)
    {
        await AddAsync(name, "POST /notifications/channels", $$"""{"name":"{{name}}","kind":"Webhook","url":"https://a.invalid/"}""");
        Assert.Contains(await Get<IChannelStore>().ListAsync(Stop), c => c.Id == IdOf(name));
    }

    public async Task AddKubeconfigAsync(string name)
    {
        var kubeconfig = new PersonalKubeconfig
        {
            ClusterId = IdOf("prod"),
            UserId = _ids["eve"],
            UserName = "eve",
            Role = KubernetesRole.View,
            ExpiresAt = TimeProvider.System.GetUtcNow().AddDays(1),
        };
        await Get<IKubeconfigStore>().AddAsync(kubeconfig, Samples.Seeded, Stop);
        Remember(name, kubeconfig.Id);
    }

    protected override void ConfigureWebHost(IWebHostBuilder builder)
    {
        base.ConfigureWebHost(builder);
        builder.ConfigureTestServices(services =>
        {
            var disk = services.Single(s => s.ServiceType == typeof(IBackupFolders)).ImplementationType!;
            services.Replace(ServiceDescriptor.Singleton<IHostSessions>(new PasswordSessions(this)));
            services.Replace(
                ServiceDescriptor.Singleton<IBackupFolders>(s => new Folders(
                    this,
                    (IBackupFolders)ActivatorUtilities.CreateInstance(s, disk)
                ))
            );
        });
    }

    private string Fill(string text) => _ids.Aggregate(text, (t, id) => t.Replace($"{{{id.Key}}}", id.Value, StringComparison.Ordinal));

    private async Task AddImageAndBastionAsync()
    {
        var archive = Path.Combine(DataDirectory, "shop.tar");
        await File.WriteAllBytesAsync(archive, SavedImages.Docker("amd64", "shop:1.0").Tar(), Stop);
        Image = Assert.Single(await Get<IImageStore>().AddAsync(archive, null, Stop));
        var jump = Samples.Usable("jump", "10.0.0.61", IdOf("credential"));
        Remember(jump.Name, jump.Id);
        await using var db = await Get<IDbContextFactory<AppDbContext>>().CreateDbContextAsync(Stop);
        db.Add(jump);
        var worker = (await db.FindAsync<Core.Hosts.Host>([IdOf("worker1")], Stop))!;
        worker.BastionId = jump.Id;
        worker.Version++;
        var cluster = (await db.FindAsync<Core.Clusters.Cluster>([IdOf("prod")], Stop))!;
        cluster.Reach(cluster.Spec with { Images = [Image] }, null);
        await db.SaveChangesAsync(Stop);
    }

    private sealed class Folders(DependentsPanel panel, IBackupFolders disk) : IBackupFolders
    {
        public IBackupFolder Open(BackupTarget target, TargetSecrets secrets) =>
            target.Sftp is { } sftp ? panel.Folder(sftp.Folder) : disk.Open(BackupTarget.Disk, secrets);

        public Task<string> ReadHostKeyAsync(string host, int port, CancellationToken cancellationToken) =>
            Task.FromResult(MemoryFolder.HostKey);
    }

    // Hosts have one user, and listen on port 22.
    private sealed class PasswordSessions(DependentsPanel panel) : IHostSessions
    {
        public Task<IHostSession> OpenAsync(Core.Hosts.Host host, CancellationToken cancellationToken) =>
            panel.Hosts.OpenAsync(host, cancellationToken);

        public Task<IHostSession> OpenAsync(
            Core.Hosts.Host host,
            Credential credential,
            CredentialSecrets secrets,
            CancellationToken cancellationToken
        )
        {
            if (host.Port != 22)
            {
                throw new HostUnreachableException(host.Name, "No route.");
            }

            return (host.User ?? credential.User, secrets.Password) == ("root", panel.Accepted)
                ? OpenAsync(host, cancellationToken)
                : throw new HostAuthenticationException(host.Name, "Login refused.");
        }

        public Task<HostKey> ReadHostKeyAsync(Core.Hosts.Host host, CancellationToken cancellationToken) =>
            panel.Hosts.ReadHostKeyAsync(host, cancellationToken);

        public Task<bool> IsSshServerAsync(string address, int port, CancellationToken cancellationToken) => Task.FromResult(false);
    }
}
