using System.Text;
using ClusterPanel.Builder.Sources;

namespace ClusterPanel.Builder.Parts;

/// <summary>Brings a part into the cache, and returns it with its SHA-256.</summary>
internal sealed class PartFetcher(Mirrors mirrors, Downloader downloader, Cache cache)
{
    // Ends a download that would never end.
    private const long LargestFile = 4L << 30;

    public Task<Part> FetchAsync(Part part, string architecture, CancellationToken cancellationToken) =>
        part.Kind == PartKind.Image
            ? FetchImageAsync(part, new("linux", architecture), cancellationToken)
            : FetchFileAsync(part, cancellationToken);

    private async Task<Part> FetchFileAsync(Part part, CancellationToken cancellationToken)
    {
        var mirror = part.IsDownload ? mirrors.FindForFile(part.Source) : null;
        var address = mirror ?? new Uri(part.Source);
        var name = $"{part.Name} {part.Version}".TrimEnd();
        if (part.Sha256 is null)
        {
            var sha256 =
                part.ChecksumUrl is { } url ? await ReadChecksumAsync(name, url, Path.GetFileName(part.Source), cancellationToken)
                : part.IsDownload ? await cache.AddAsync(await downloader.ReadAsync(name, address, cancellationToken), cancellationToken)
                : await Cache.HashAsync(part.Source, cancellationToken) ?? throw new FileNotFoundException(null, part.Source);
            part = part with { Sha256 = sha256, Mirror = mirror is null ? null : Mirrors.NameOf(mirror) };
        }

        await cache.FetchAsync(name, address, part.Sha256, LargestFile, cancellationToken);
        return part;
    }

    private async Task<string> ReadChecksumAsync(string name, string url, string file, CancellationToken cancellationToken)
    {
        var address = mirrors.AddressOf(url);
        return ChecksumFile.Find(Encoding.UTF8.GetString(await downloader.ReadAsync(name, address, cancellationToken)), file)
            ?? throw new SourceException(BuilderMessages.ChecksumMissing(address, file), passes: false);
    }

    private async Task<Part> FetchImageAsync(Part image, ImageManifest.Platform platform, CancellationToken cancellationToken)
    {
        var repository = new Repository(image.Name, mirrors);
        var server = Mirrors.NameOf(repository.Manifest(null));
        var sha256 = image.Sha256
            ?? await cache.AddAsync(
                await downloader.ReadAsync(image.Name, repository.Manifest(null), cancellationToken),
                cancellationToken
            );
        var manifest = await ReadManifestAsync(sha256);
        if (manifest.Manifests?.FirstOrDefault(m => m.Platform == platform) is { } fitting)
        {
            manifest = await ReadManifestAsync(sha256 = fitting.Sha256);
        }

        // Only its configuration names the platform of an image without an index.
        if (
            manifest.Config is not { } config
            || ImageManifest.PlatformOf(await ReadAsync(repository.Blob(config.Sha256), config.Sha256)) != platform
        )
        {
            throw new SourceException(BuilderMessages.ImageLacksArchitecture(server, image.Name, platform.Architecture), passes: false);
        }

        foreach (var (index, layer) in (manifest.Layers ?? []).Index())
        {
            await cache.FetchAsync(
                $"{image.Name}, layer {index + 1}",
                repository.Blob(layer.Sha256),
                layer.Sha256,
                layer.Size,
                cancellationToken
            );
        }

        return image with
        {
            Sha256 = sha256,
            Mirror = image.Sha256 is null ? repository.Mirror : image.Mirror,
        };

        async Task<ImageManifest> ReadManifestAsync(string digest) =>
            ImageManifest.Parse(await ReadAsync(repository.Manifest(digest), digest))
            ?? throw new SourceException(BuilderMessages.ImageManifestInvalid(server, image.Name), passes: false);

        async Task<string> ReadAsync(Uri address, string digest) =>
            await File.ReadAllTextAsync(
                await cache.FetchAsync(image.Name, address, digest, Downloader.LongestText, cancellationToken),
                cancellationToken
            );
    }
}
