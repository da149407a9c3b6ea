using System.Formats.Tar;
using System.IO.Compression;
using System.Security.Cryptography;
using ClusterPanel.Core;
using ClusterPanel.Core.Packages;
using ClusterPanel.Infrastructure.Packages;
using Microsoft.Extensions.Options;
using ZstdSharp;

namespace ClusterPanel.Infrastructure.Tests.Packages;

public sealed class PackagePiecesTests : IDisposable
{
    private readonly string _directory = Directory.CreateTempSubdirectory("cp-pieces-").FullName;
    private int _splits;

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    public void Dispose() => Directory.Delete(_directory, recursive: true);

    [Theory]
    [InlineData(false, PieceCompression.Zstd)]
    [InlineData(true, PieceCompression.Gzip)]
    public async Task GetAsync_ArchiveOfCtrOrDocker_HasEachImageCompleteInAPieceOfItsOwn(bool isDocker, PieceCompression compression)
    {
        var images = PackageBuilder.Wanted("1.17.0", "3.1", "3.4.3-0", "coredns:1.6.5");
        var package = await RegisterAsync(isDocker ? PackageBuilder.Docker("1.17.0", "amd64", images) : PackageBuilder.Good());

        var pieces = await GetAsync(package, compression);

        Assert.Equal(package.Manifest.Images, pieces.Skip(2).Select(p => Assert.Single(p.Images).Name).Order(StringComparer.Ordinal));
        foreach (var piece in pieces.Skip(2))
        {
            using var content = Open(piece);
            var archive = ImageArchive.Read(ImageArchive.Name, content, () => 0, _ => false, Token);
            Assert.Equal([piece.Images[0].Name], new ImageCheck(archive, "amd64").Names());
            Assert.Matches("^sha256:[0-9a-f]{64}$", Assert.Single(piece.Images[0].Ids));
        }

        var files = package
            .Manifest.Files.Keys.Select(f => $"kube/{f}")
            .Where(f => !f.StartsWith("kube/images/", StringComparison.Ordinal));
        Assert.Equal(files.Order(), pieces.Take(2).SelectMany(Names).Order());
    }

    [Fact]
    public async Task GetAsync_ImagesShareALargeLayer_StayTogetherUnlessWorkersNeedOnlyOne()
    {
        string[] names = [.. PackageBuilder.Wanted("1.17.0", "3.1", "3.4.3-0", "coredns:1.6.5")];
        var layer = new TarFiles().With("program", RandomNumberGenerator.GetBytes(8 << 20)).Tar();
        var images = SavedImages.Docker("amd64", names).With($"{SavedImages.Hash(names[0])}/layer.tar", layer);
        var package = await RegisterAsync(PackageBuilder.Docker("1.17.0", "amd64", names).With(PackageBuilder.Images, images.Tar()));

        var pieces = (await GetAsync(package)).Skip(2).ToList();

        Assert.Equal([names.Length - 4, 4], pieces.Select(p => p.Images.Count));
        Assert.All(pieces, p => Assert.InRange(p.Size, 8 << 20, 9 << 20));
        using var content = Open(pieces[1]);
        Assert.Equal(4, new ImageCheck(ImageArchive.Read(ImageArchive.Name, content, () => 0, _ => false, Token), "amd64").Names().Count);
    }

    [Fact]
    public async Task GetAsync_AgainAfterARestart_SplitsOnlyIfAPieceIsDamagedAndThenToTheSameBytes()
    {
        var package = await RegisterAsync(PackageBuilder.Good());
        var first = await GetAsync(package);
        await GetAsync(package);
        Assert.Equal(1, _splits);

        await File.WriteAllTextAsync(first[1].Path, "damaged", Token);

        Assert.Equal(first.Select(p => p.Sha256), (await GetAsync(package)).Select(p => p.Sha256));
        Assert.Equal(2, _splits);
    }

    [Fact]
    public async Task GetAsync_FileWasReplaced_RefusesItAndKeepsNothing()
    {
        var package = await RegisterAsync(PackageBuilder.Good());
        await File.WriteAllBytesAsync(package.Path, PackageBuilder.Good().With("kube/bin/other", "x").TarGz(), Token);

        var error = await Assert.ThrowsAsync<ConflictException>(() => GetAsync(package));

        Assert.Contains("no longer the registered file", error.Message, StringComparison.Ordinal);
        Assert.Empty(Directory.GetFileSystemEntries(Path.Combine(_directory, ".pieces")));
    }

    [Fact]
    public async Task Delete_Package_LeavesNoPiece()
    {
        var package = await RegisterAsync(PackageBuilder.Good());
        await GetAsync(package);

        NewPieces().Delete(package);

        Assert.Empty(Directory.GetFileSystemEntries(Path.Combine(_directory, ".pieces")));
    }

    private static Stream Open(PackagePiece piece) =>
        piece.Path.EndsWith(".zst", StringComparison.Ordinal)
            ? new DecompressionStream(File.OpenRead(piece.Path), leaveOpen: false)
            : new GZipStream(File.OpenRead(piece.Path), CompressionMode.Decompress);

    private static List<string> Names(PackagePiece piece)
    {
        using var tar = new TarReader(Open(piece));
        return [.. PackageSplitter.Entries(tar).Select(e => e.Name)];
    }

    private async Task<OfflinePackage> RegisterAsync(TarFiles files)
    {
        var path = Path.Combine(_directory, "kube.tar.gz");
        await File.WriteAllBytesAsync(path, files.TarGz(), Token);
        return await new PackageReader(TimeProvider.System).ReadAsync(path, Token);
    }

    private PackagePieces NewPieces() => new(Options.Create(new PanelOptions { PackageDirectory = _directory }), TimeProvider.System);

    private Task<IReadOnlyList<PackagePiece>> GetAsync(OfflinePackage package, PieceCompression compression = PieceCompression.Zstd) =>
        NewPieces().GetAsync(package, compression, () => Task.FromResult(++_splits), Token);
}
