using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using ClusterPanel.Builder.Archives;
using ClusterPanel.Builder.Parts;
using ClusterPanel.Builder.Sources;
using ClusterPanel.Core;
using ClusterPanel.Core.Builds;
using ClusterPanel.Core.Packages;

namespace ClusterPanel.Builder;

/// <summary>
/// Builds an offline package in three steps: find its parts, fetch them, and pack them. A step throws <see cref="InvalidInputException"/>
/// for a mistake in the request, and <see cref="SourceException"/> for a fault of a source.
/// </summary>
public sealed class PackageBuild
{
    private const int DownloadsAtOnce = 4;

    private readonly Cache _cache;
    private readonly PartFetcher _fetcher;
    private readonly PartFinder _finder;

    public PackageBuild(SourceClient client, Mirrors mirrors, Logins logins, string cacheFolder, TimeProvider time, Action<Transfer> report)
    {
        var downloader = new Downloader(new SignedInClient(client, logins), time, report);
        _cache = new(cacheFolder, downloader);
        _fetcher = new(mirrors, downloader, _cache);
        var hasty = new Downloader(new SignedInClient(client, logins), time, _ => { }) { Tries = 2, Silence = TimeSpan.FromSeconds(15) };
        _finder = new(mirrors, downloader, new(mirrors, hasty), _fetcher, _cache);
    }

    /// <summary>Called for each part when the cache has it.</summary>
    public Action? Fetched { get; init; }

    /// <summary>Throws for the mistakes in a request that show without a download.</summary>
    public static void Check(BuildRequest request) => PartFinder.Check(request);

    public Task<PartList> FindAsync(BuildRequest request, CancellationToken cancellationToken) =>
        _finder.FindAsync(request, cancellationToken);

    /// <summary>Downloads what the cache lacks, and returns the parts with their checksums.</summary>
    public async Task<PartList> FetchAsync(PartList list, CancellationToken cancellationToken) =>
        list with
        {
            Parts = await FetchAsync(list.Parts, list.Architecture, cancellationToken),
        };

    /// <summary>Downloads images without a package. The archive gets its name only when it is whole.</summary>
    public async Task SaveImagesAsync(IReadOnlyList<Part> images, string architecture, string path, CancellationToken cancellationToken)
    {
        var platform = PartFinder.Architecture(architecture);
        var draft = $"{path}.part";
        var file = File.Create(draft);
        try
        {
            await using (file)
            {
                await ImageArchive.WriteAsync(await FetchAsync(images, platform, cancellationToken), _cache, file, cancellationToken);
                file.Flush(flushToDisk: true);
            }

            File.Move(draft, path, overwrite: true);
        }
        finally
        {
            File.Delete(draft);
        }
    }

    /// <summary>Packs fetched parts. The file gets its name only after <paramref name="reader"/> has accepted it.</summary>
    /// <param name="day">If given, the file's name has it and a checksum of the parts, to tell it from earlier packages.</param>
    public async Task<(string Path, IReadOnlyList<Message> Notes)> PackAsync(
        PartList list,
        string folder,
        IPackageReader reader,
        DateOnly? day,
        CancellationToken cancellationToken
    )
    {
        var checksum = Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(list.ToJson())))[..6];
        var suffix = day is null ? "" : string.Create(CultureInfo.InvariantCulture, $"-{day:yyyyMMdd}-{checksum}");
        var name = $"kube{list.Kubernetes.ToString()[1..]}-{list.Architecture}{suffix}.tar.gz";
        var path = Path.Combine(Directory.CreateDirectory(folder).FullName, name);
        var draft = $"{path}.part";
        using var held = await FileLock.TakeAsync(path, cancellationToken);
        try
        {
            await new PackageWriter(list, _cache, draft, cancellationToken).WriteAsync();
            var package = await reader.ReadAsync(draft, cancellationToken);

            // A panel may have registered the existing file, and would refuse a replaced one.
            var existing = await Cache.HashAsync(path, cancellationToken);
            if (existing is not null && existing != package.Sha256)
            {
                throw new InvalidInputException("output", BuilderMessages.PackageFileExists(path));
            }

            await File.WriteAllTextAsync($"{path}.manifest.json", list.ToJson(), cancellationToken);
            await File.WriteAllTextAsync($"{path}.sha256", $"{package.Sha256}  {name}\n", cancellationToken);
            if (existing is null)
            {
                File.Move(draft, path);
            }

            return (path, package.Manifest.Notes);
        }
        finally
        {
            File.Delete(draft);
        }
    }

    private async Task<Part[]> FetchAsync(IReadOnlyList<Part> wanted, string architecture, CancellationToken cancellationToken)
    {
        var parts = wanted.ToArray();
        await Parallel.ForAsync(
            0,
            parts.Length,
            new ParallelOptions { MaxDegreeOfParallelism = DownloadsAtOnce, CancellationToken = cancellationToken },
            async (i, token) =>
            {
                parts[i] = await _fetcher.FetchAsync(parts[i], architecture, token);
                Fetched?.Invoke();
            }
        );
        return parts;
    }
}
