using ClusterPanel.Core;
using ClusterPanel.Infrastructure.Packages;
using Microsoft.Extensions.Options;

namespace ClusterPanel.Infrastructure.Tests.Packages;

public sealed class ArchiveLimitTests : IDisposable
{
    private const string Manifest = """{"config":{"digest":"sha256:config"},"layers":[{"digest":"sha256:layer"}]}""";
    private const string Configuration = """{"architecture":"amd64"}""";

    private readonly string _directory = Directory.CreateTempSubdirectory("cp-limits-").FullName;

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    public void Dispose() => Directory.Delete(_directory, recursive: true);

    [Fact]
    public Task Images_PastALimit_AreRefusedWithIt() => Capped.RunAsync(this, async () =>
        {
            await RefusedAsync("deeper than the limit of 3", Nested(lists: 10, repeats: 8));
            await RefusedAsync("limit of 2000 images", Shared(images: 2001, layerMiB: 0));
            await RefusedAsync("limit of 200000 times", Nested(lists: 1, repeats: 1000, names: 300));
            await RefusedAsync("100 times the size of the file", Shared(images: 1000, layerMiB: 7));
            await RefusedAsync("100 times the size of the file", Bombs.Zeros("layer", 600));
            await RefusedAsync("more than 100000 files", Bombs.Entries(100_001));
            await RefusedAsync("limit of 16 MiB", Bombs.LongNames(400));
            await RefusedAsync("it is damaged", Bombs.Zeros("././@LongLink", 64, 'L'));
        });

    [Fact]
    public Task Images_ListsRepeatEachOtherWithinTheLimits_AreStoredOnce() =>
        Capped.RunAsync(this, async () => Assert.Single(await AddAsync(Nested(lists: 3, repeats: 10_000))));

    [Fact]
    public Task Package_PastALimit_IsRefusedWithIt() => Capped.RunAsync(this, async () =>
        {
            byte[] nested = [.. Nested(lists: 10, repeats: 8).SelectMany(block => block), .. new byte[1024]];
            await PackageRefusedAsync("deeper than the limit of 3", [Bombs.Header(PackageBuilder.Images, nested.Length), nested]);
            await PackageRefusedAsync("more than 20000 files", Bombs.Entries(20_001));
            await PackageRefusedAsync("limit of 16 MiB", Bombs.LongNames(400));
            await PackageRefusedAsync("unpacks to more than 512 MiB", Bombs.Zeros("kube/zeros", 600));
        });

    // Each list has a valid image, and then the next list several times.
    private static IEnumerable<byte[]> Nested(int lists, int repeats, int names = 1) =>
        [
            Bombs.Entry("blobs/sha256/config", Configuration),
            Bombs.Entry("blobs/sha256/layer", "layer"),
            Bombs.Entry("blobs/sha256/manifest", Manifest),
            .. Enumerable
                .Range(0, lists)
                .Select(i =>
                    Bombs.Entry($"blobs/sha256/{i}", List(Enumerable.Repeat(Reference($"{i + 1}"), repeats).Prepend(Reference("manifest"))))
                ),
            Bombs.Entry("index.json", List(Enumerable.Range(0, names).Select(i => Reference("0", $"shop:{i}")))),
        ];

    // Images that differ only in their configuration.
    private static IEnumerable<byte[]> Shared(int images, int layerMiB) =>
        [
            .. Bombs.Zeros("blobs/sha256/layer", layerMiB),
            .. Enumerable.Range(0, images).Select(i => Bombs.Entry($"blobs/sha256/config{i}", Configuration)),
            .. Enumerable
                .Range(0, images)
                .Select(i => Bombs.Entry($"blobs/sha256/{i}", Manifest.Replace(":config", $":config{i}", StringComparison.Ordinal))),
            Bombs.Entry("index.json", List(Enumerable.Range(0, images).Select(i => Reference($"{i}", $"shop:{i}")))),
        ];

    private static string List(IEnumerable<string> references) => $$"""{"manifests":[{{string.Join(',', references)}}]}""";

    private static string Reference(string file, string name = "") =>
        $$$"""{"digest":"sha256:{{{file}}}","annotations":{"io.containerd.image.name":"{{{name}}}"}}""";

    private async Task<IReadOnlyList<Core.Packages.OwnImage>> AddAsync(IEnumerable<byte[]> blocks)
    {
        var folder = new ImageFolder(Options.Create(new PanelOptions { PackageDirectory = _directory }), TimeProvider.System);
        return await folder.AddAsync(await WriteAsync(blocks), null, Token);
    }

    private async Task RefusedAsync(string limit, IEnumerable<byte[]> blocks)
    {
        var refusal = await Assert.ThrowsAsync<InvalidInputException>(() => AddAsync(blocks));
        Assert.Contains(limit, refusal.Message, StringComparison.Ordinal);
    }

    private async Task PackageRefusedAsync(string limit, IEnumerable<byte[]> blocks)
    {
        var path = await WriteAsync(blocks);
        var refusal = await Assert.ThrowsAsync<InvalidInputException>(() => new PackageReader(TimeProvider.System).ReadAsync(path, Token));
        Assert.Contains(limit, refusal.Message, StringComparison.Ordinal);
    }

    private async Task<string> WriteAsync(IEnumerable<byte[]> blocks)
    {
        var path = Path.Combine(_directory, "kube.tar.gz");
        await File.WriteAllBytesAsync(path, Bombs.Gzip(blocks), Token);
        return path;
    }
}
