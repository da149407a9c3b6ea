using System.Security.Cryptography;
using System.Text.Json;
using System.Text.RegularExpressions;
using ClusterPanel.Core;
using ClusterPanel.Core.Packages;
using ClusterPanel.Infrastructure.Packages.Sources;
using ClusterPanel.Infrastructure.Secrets;
using Microsoft.Extensions.Options;
using ZstdSharp;

namespace ClusterPanel.Infrastructure.Packages;

/// <summary>
/// Keeps uploaded images in the package directory: <c>.images/SHA256.tar.gz</c>, and <c>SHA256.json</c> with its images. They are the only
/// copy, and every host can read gzip.
/// </summary>
internal sealed partial class ImageFolder(IOptions<PanelOptions> options, TimeProvider time) : IImageStore
{
    private static readonly TimeSpan KeptUnused = TimeSpan.FromDays(7);

    private readonly string _folder = Path.Combine(options.Value.EffectivePackageDirectory, ".images");
    private readonly Lock _gate = new();

    public bool IsEmpty => Entries().Length == 0;

    public IReadOnlyList<OwnImage> List() =>
        [
            .. Entries()
                .Where(e => e.Extension == ".json")
                .SelectMany(Read)
                .Where(i => PathOf(i) is not null)
                .OrderByDescending(i => i.UploadedAt)
                .ThenBy(i => i.Name, StringComparer.Ordinal),
        ];

    // The checksum can come from a backup's file. A shorter file is a copy that was cut off.
    public string? PathOf(OwnImage image) =>
        image.Piece.All(char.IsAsciiHexDigit)
        && new FileInfo(ArchivePath(image.Piece)) is { Exists: true } file
        && file.Length >= image.Size
            ? file.FullName
            : null;

    // The work gets its own thread, because it keeps a processor busy for minutes.
    public Task<IReadOnlyList<OwnImage>> AddAsync(string path, string? sha256, CancellationToken cancellationToken) =>
        Task.Factory.StartNew<IReadOnlyList<OwnImage>>(
            () => Add(path, sha256, cancellationToken),
            cancellationToken,
            TaskCreationOptions.LongRunning,
            TaskScheduler.Default
        );

    /// <summary>Deletes what has been unused for a week, also the remains of a panel that was killed.</summary>
    /// <param name="used">The checksums of the archives that are in use. Their files keep the time of their last use.</param>
    public void DeleteUnused(IReadOnlySet<string> used)
    {
        var now = time.GetUtcNow();
        lock (_gate)
        {
            foreach (var entry in Entries())
            {
                var age = now - entry.LastWriteTimeUtc;
                var isUsed = used.Contains(entry.Name.Split('.')[0]);
                if (isUsed && age > TimeSpan.FromDays(1))
                {
                    entry.LastWriteTimeUtc = now.UtcDateTime;
                }
                else if (!isUsed && age > KeptUnused)
                {
                    Delete(entry);
                }
            }
        }
    }

    private static void Delete(FileSystemInfo entry)
    {
        if (entry is DirectoryInfo { Exists: true } folder)
        {
            folder.Delete(recursive: true);
        }
        else if (entry.Exists)
        {
            entry.Delete();
        }
    }

    private static List<OwnImage> Read(FileSystemInfo index)
    {
        try
        {
            return JsonSerializer.Deserialize<List<OwnImage>>(File.ReadAllBytes(index.FullName)) ?? [];
        }
        catch (Exception e) when (e is FileNotFoundException or JsonException)
        {
            return [];
        }
    }

    // The package directory can be one of the owner's.
    [GeneratedRegex(@"^[0-9a-f]{32,64}\.(tar\.gz|json|new|json\.new)\z")]
    private static partial Regex OwnName();

    private FileSystemInfo[] Entries() =>
        new DirectoryInfo(_folder) is { Exists: true } folder
            ? Array.FindAll(folder.GetFileSystemInfos(), e => OwnName().IsMatch(e.Name))
            : [];

    private string ArchivePath(string piece) => Path.Combine(_folder, $"{piece}.tar.gz");

    private List<OwnImage> Add(string path, string? sha256, CancellationToken cancellationToken)
    {
        var (name, work, room) = (Path.GetFileName(path), Path.Combine(_folder, $"{Guid.NewGuid():N}.new"), new DiskRoom(_folder));
        try
        {
            PrivateFiles.CreateDirectory(_folder);
            PrivateFiles.CreateDirectory(work);
            using var file = File.OpenRead(path);
            if (sha256 is not null && Convert.ToHexStringLower(SHA256.HashData(file)) != sha256)
            {
                throw new InvalidInputException("sha256", ImageFileMessages.Unusable(name, ImageFileMessages.ChecksumDiffers));
            }

            using var tar = ImageUpload.Decompress(file, work, room, cancellationToken);
            var (names, architectures) = ImageUpload.Check(name, tar, cancellationToken);
            room.Check(tar.Length, promised: 0);
            tar.Position = 0;
            return Store(ImageSplitter.Split(tar, new(work, PieceCompression.Gzip, cancellationToken), names), architectures);
        }
        catch (Exception e)
            when (e is PackageProblemException or EndOfStreamException or ZstdException
                || PackageProblemException.IsBadContent(e) && e is not IExplained
            )
        {
            var why = (e as PackageProblemException)?.Reason
                ?? (e is EndOfStreamException ? ImageFileMessages.CutOff : ImageFileMessages.Damaged);
            throw new InvalidInputException("file", ImageFileMessages.Unusable(name, why));
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            throw DiskRoom.Full(ImageFileMessages.NotWritten(_folder, e.Message.TrimEnd('.')));
        }
        finally
        {
            Delete(new DirectoryInfo(work));
        }
    }

    private List<OwnImage> Store(List<PackagePiece> pieces, IReadOnlyList<string> architectures)
    {
        List<OwnImage> stored = [];
        var now = time.GetUtcNow();
        foreach (var piece in pieces)
        {
            using (var written = new FileStream(piece.Path, FileMode.Open, FileAccess.Write))
            {
                written.Flush(flushToDisk: true);
            }

            List<OwnImage> images =
            [
                .. from image in piece.Images
                from architecture in architectures
                select new OwnImage(image.Name, architecture, piece.Sha256, piece.Size, now),
            ];
            lock (_gate)
            {
                File.Move(piece.Path, ArchivePath(piece.Sha256), overwrite: true);
                PrivateFiles.Replace(Path.Combine(_folder, $"{piece.Sha256}.json"), JsonSerializer.Serialize(images));
            }

            stored.AddRange(images);
        }

        return stored;
    }
}
