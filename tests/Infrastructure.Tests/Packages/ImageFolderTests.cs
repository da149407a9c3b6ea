using System.Formats.Tar;
using System.IO.Compression;
using System.Security.Cryptography;
using ClusterPanel.Core;
using ClusterPanel.Core.Backups;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Packages;
using ClusterPanel.Infrastructure.Packages;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Options;
using ZstdSharp;

namespace ClusterPanel.Infrastructure.Tests.Packages;

public sealed class ImageFolderTests : IDisposable
{
    private const string Shop = "docker.io/library/shop:1.0";

    private readonly string _directory = Directory.CreateTempSubdirectory("cp-images-").FullName;
    private readonly ImageFolder _folder;

    public ImageFolderTests() => _folder = new(Options.Create(new PanelOptions { PackageDirectory = _directory }), TimeProvider.System);

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    public void Dispose() => Directory.Delete(_directory, recursive: true);

    [Theory]
    [InlineData(true, "none", "amd64")]
    [InlineData(true, "gzip", "arm64")]
    [InlineData(false, "zstd", "arm64")]
    public async Task Add_ArchiveOfDockerOrCtr_StoresEachImageComplete(bool isDocker, string compression, string architecture)
    {
        string[] names = ["shop:1.0", "localhost/cart:2"];
        var tar = (isDocker ? SavedImages.Docker(architecture, names) : SavedImages.Ctr(architecture, names)).Tar();

        var images = await AddAsync(Compress(tar, compression));

        Assert.Equal([(Shop, architecture), ("localhost/cart:2", architecture)], images.Select(i => (i.Name, i.Architecture)));
        Assert.Equal(images, _folder.List());
        foreach (var image in images)
        {
            var piece = await File.ReadAllBytesAsync(_folder.PathOf(image)!, Token);
            Assert.Equal((image.Piece, image.Size), (Convert.ToHexStringLower(SHA256.HashData(piece)), piece.Length));
            await using var content = new GZipStream(new MemoryStream(piece), CompressionMode.Decompress);
            var archive = ImageArchive.Read("piece", content, () => 0, _ => false, Token);
            Assert.Equal([image.Name], new ImageCheck(archive, architecture).Names());
            Assert.All(archive.FromIndex, listed => Assert.Equal(image.Name, listed.Name));
        }
    }

    [Theory]
    [InlineData("none")]
    [InlineData("gzip")]
    [InlineData("zstd")]
    public async Task Add_FileIsCutAnywhereBeforeItsLastData_IsRefusedAndLeavesNothing(string compression)
    {
        var random = new Random(83);
        var layer = new byte[100_000];
        random.NextBytes(layer);

        // The list of images comes first, so only the layer's length shows the cut.
        var files = SavedImages.Docker("amd64", "shop:1.0").Reversed();
        var name = files.Find(n => n.EndsWith("layer.tar", StringComparison.Ordinal));
        var whole = Compress(files.Without(name).With(name, layer).Tar(), compression);

        foreach (var length in Enumerable.Range(0, 20).Select(_ => random.Next(1, whole.Length - 2048)))
        {
            Assert.StartsWith("shop.tar cannot be loaded: ", await RefusalAsync(whole[..length]), StringComparison.Ordinal);
        }

        Assert.Empty(Directory.GetFileSystemEntries(Path.Combine(_directory, ".images")));
    }

    [Fact]
    public async Task Add_UnusableFile_SaysWhy()
    {
        var good = SavedImages.Docker("amd64", "shop:1.0");
        (byte[] Content, string Why)[] rows =
        [
            ([0xfd, .. "7zXZ\0"u8], "xz -d"),
            (new TarFiles().With("bin/sh", "what docker export writes").Tar(), "names no images"),
            (SavedImages.Docker("riscv64", "shop:1.0").Tar(), "images for riscv64"),
            (SavedImages.Docker("amd64", "a$(id):1").Tar(), "not a valid name"),
            (good.Without(n => n.EndsWith("layer.tar", StringComparison.Ordinal)).Tar(), "lacks"),
            (new TarFiles().With("../x", () => new GnuTarEntry(TarEntryType.RegularFile, "../x")).Tar(), "../x"),
        ];

        foreach (var (content, why) in rows)
        {
            Assert.Contains(why, await RefusalAsync(content), StringComparison.Ordinal);
        }
    }

    [Fact]
    public async Task Add_OtherChecksum_IsRefused() =>
        Assert.Contains(
            "other bytes",
            await RefusalAsync(SavedImages.Docker("amd64", "shop:1.0").Tar(), new('0', 64)),
            StringComparison.Ordinal
        );

    [Fact]
    public async Task DeleteUnused_OldAndNewUploads_KeepsThoseOfClustersOfTheLastWeekAndOfOthers()
    {
        var old = await AddAsync(SavedImages.Docker("amd64", "shop:1.0", "unused:1").Tar());
        var foreign = Path.Combine(_directory, ".images", "mine.tar.gz");
        await File.WriteAllTextAsync(foreign, "", Token);
        Array.ForEach(Directory.GetFiles(Path.Combine(_directory, ".images")), f =>
            File.SetLastWriteTimeUtc(f, TimeProvider.System.GetUtcNow().AddDays(-8).UtcDateTime)
        );
        await AddAsync(SavedImages.Docker("amd64", "new:1").Tar());

        _folder.DeleteUnused(new HashSet<string> { old[0].Piece });

        Assert.Equal(["docker.io/library/new:1", Shop], _folder.List().Select(i => i.Name));
        Assert.Null(_folder.PathOf(old[1]));
        Assert.True(File.Exists(foreign));
    }

    [Theory]
    [InlineData("nothing", false)]
    [InlineData("a backup", true)]
    [InlineData("a cluster until now", true)]
    [InlineData("a database that is still empty", true)]
    public async Task Upkeep_UploadOfLastMonth_StaysWhileSomethingCanNeedIt(string neededBy, bool stays)
    {
        var image = Assert.Single(await AddAsync(SavedImages.Docker("amd64", "shop:1.0").Tar()));
        Array.ForEach(Directory.GetFiles(Path.Combine(_directory, ".images")), f =>
            File.SetLastWriteTimeUtc(f, TimeProvider.System.GetUtcNow().AddDays(-30).UtcDateTime)
        );
        using var bench = new Clusters.WatchBench();
        var backups = new FakeBackupStore();
        await using var services = new ServiceCollection()
            .AddSingleton<IClusterStore>(bench.Clusters)
            .AddSingleton<IDeploymentStore>(new FakeDeploymentStore(bench.Time))
            .AddSingleton<IBackupStore>(backups)
            .BuildServiceProvider();
        var scopes = services.GetRequiredService<IServiceScopeFactory>();
        using var upkeep = new ImageUpkeep(_folder, scopes, TimeProvider.System, NullLogger<ImageUpkeep>.Instance);
        var cluster = neededBy == "a database that is still empty" ? null : bench.AddClusters(1);
        if (neededBy == "a backup")
        {
            var backup = new Backup(Guid.NewGuid(), cluster!.Id, cluster.Name, BackupOrigin.Scheduled) { ImageArchives = [image.Piece] };
            await backups.SaveAsync(backup, "key", null, Token);
        }

        if (neededBy == "a cluster until now")
        {
            cluster!.Spec = cluster.Spec with { Images = [image] };
            await upkeep.DeleteUnusedAsync(Token);
            cluster.Spec = cluster.Spec with { Images = null };
        }

        await upkeep.DeleteUnusedAsync(Token);

        Assert.Equal(stays, _folder.PathOf(image) is not null);
    }

    private static byte[] Compress(byte[] tar, string compression)
    {
        using var zstd = new Compressor();
        return compression switch
        {
            "gzip" => TarFiles.Gzip(tar),
            "zstd" => zstd.Wrap(tar).ToArray(),
            _ => tar,
        };
    }

    private async Task<string> RefusalAsync(byte[] content, string? sha256 = null) =>
        (await Assert.ThrowsAsync<InvalidInputException>(() => AddAsync(content, sha256))).Message;

    private async Task<IReadOnlyList<OwnImage>> AddAsync(byte[] content, string? sha256 = null)
    {
        var path = Path.Combine(_directory, "shop.tar");
        await File.WriteAllBytesAsync(path, content, Token);
        return await _folder.AddAsync(path, sha256, Token);
    }
}
