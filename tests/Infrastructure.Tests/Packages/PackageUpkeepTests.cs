using ClusterPanel.Core;
using ClusterPanel.Core.Access;
using ClusterPanel.Core.Packages;
using ClusterPanel.Infrastructure.Packages;
using ClusterPanel.Infrastructure.Packages.Sources;
using ClusterPanel.Infrastructure.Tests.Persistence;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Options;

namespace ClusterPanel.Infrastructure.Tests.Packages;

public sealed class PackageUpkeepTests(SqliteDatabases databases) : DatabaseTests(databases)
{
    [Fact]
    public async Task Start_PackageOfAnEarlierVersion_IsReadAgainAndKeepsItsId()
    {
        var old = await AddOldAsync("kube-old.tar.gz", PackageBuilder.Good());
        var broken = await AddOldAsync("kube-broken.tar.gz", PackageBuilder.Good().With("kube/note", "another one"));
        await File.WriteAllBytesAsync(broken.Path, new byte[broken.Size], Stop);
        var gone = await AddOldAsync("kube-gone.tar.gz", PackageBuilder.Good().With("kube/note", "a third one"));
        File.Delete(gone.Path);

        await RunAsync();

        Assert.Equal("kind: List", (await Panel.Packages.FindAsync(old.Id, Stop))!.Manifest.CniTexts!["conf/net/calico.yaml"]);
        Assert.Null((await Panel.Packages.FindAsync(broken.Id, Stop))!.Manifest.CniTexts);
        Assert.Null((await Panel.Packages.FindAsync(gone.Id, Stop))!.Manifest.CniTexts);
        Assert.Equal(3, (await Panel.Packages.ListAsync(Stop)).Count);
    }

    [Fact]
    public async Task Start_PackageInTheSettings_IsReadOnce()
    {
        var path = Path.Combine(Settings.DataDirectory, "kube1.20.2.tar.gz");
        await File.WriteAllBytesAsync(path, PackageBuilder.Good().TarGz(), Stop);
        var package = await new PackageReader(TimeProvider.System).ReadAsync(path, Stop);
        var reader = new FakePackageReader(() => package);
        await using var services = Services(reader);

        for (var start = 0; start < 2; start++)
        {
            using var packages = new PackagesAtStart(
                services.GetRequiredService<IServiceScopeFactory>(),
                Options.Create(new PanelOptions { Packages = { path } }),
                NullLogger<PackagesAtStart>.Instance
            );
            await packages.StartAsync(Stop);
            await packages.ExecuteTask!;
        }

        Assert.Equal([path], reader.Read);
        Assert.Equal(package.Id, Assert.Single(await Panel.Packages.ListAsync(Stop)).Id);
    }

    private async Task<OfflinePackage> AddOldAsync(string name, TarFiles package)
    {
        var path = Path.Combine(Settings.DataDirectory, name);
        await File.WriteAllBytesAsync(path, package.TarGz(), Stop);
        var read = await new PackageReader(TimeProvider.System).ReadAsync(path, Stop);
        var old = new OfflinePackage
        {
            FileName = name,
            Path = path,
            Size = read.Size,
            Sha256 = read.Sha256,
            RegisteredAt = read.RegisteredAt,
            Manifest = read.Manifest with { CniTexts = null },
        };
        return await Panel.Packages.AddAsync(old, TestPanel.Seeded, Stop);
    }

    private async Task RunAsync()
    {
        await using var services = Services(new PackageReader(TimeProvider.System));
        using var upkeep = new PackageUpkeep(services.GetRequiredService<IServiceScopeFactory>(), NullLogger<PackageUpkeep>.Instance);
        await upkeep.StartAsync(Stop);
        await upkeep.ExecuteTask!;
    }

    private ServiceProvider Services(IPackageReader reader) =>
        new ServiceCollection()
            .AddSingleton(Panel.Packages)
            .AddSingleton(reader)
            .AddSingleton<IAccess, Nobody>()
            .AddSingleton<IPackagePieces, FakePackagePieces>()
            .AddSingleton<IPackageFolders>(new PackageFolders(Options.Create(new PanelOptions())))
            .AddScoped<PackageService>()
            .BuildServiceProvider();

    /// <summary>No caller: this is the panel's own work.</summary>
    private sealed class Nobody : IAccess
    {
        public Task<Actor> RequireAsync(Role role, CancellationToken cancellationToken) => throw new NotSupportedException();

        public Task ConfirmAsync(Actor actor, Message act, CancellationToken cancellationToken) => throw new NotSupportedException();
    }
}
