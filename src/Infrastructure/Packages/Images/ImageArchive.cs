using System.Formats.Tar;
using System.Text.Json;
using ClusterPanel.Core.Packages;

namespace ClusterPanel.Infrastructure.Packages;

/// <summary>Reads an archive of images as "docker save", "ctr images export" and skopeo write it, in one pass.</summary>
internal sealed class ImageArchive(string title, Func<long> position, Func<string, bool> unpacks, CancellationToken cancellationToken)
{
    /// <summary>The archive's path in a package.</summary>
    public const string Name = "kube/images/images.tar";

    private const int MaxDocumentLength = 4 * 1024 * 1024;
    private const int MaxTotalLength = 64 * 1024 * 1024;

    // If a layer unpacks to a hundred times its size, it consists of repetitions even when it is packed, and the package's own compression
    // finds them. Of layers with programs, 99 % remain. The position in the package is known to a block of GZipStream.
    private const double LeastRemainder = 0.95;
    private const int Block = 8192;

    // Too short to be compared with that block. Unpacking them takes no time.
    private const int ShortLayer = 4 * Block;

    private readonly Dictionary<string, long> _files = new(StringComparer.Ordinal);
    private readonly Dictionary<string, string> _links = new(StringComparer.Ordinal);
    private readonly Dictionary<string, ImageDocument> _documents = new(StringComparer.Ordinal);
    private readonly List<(string Name, long Length, bool HasRepetitions)> _skipped = [];
    private long _documentBytes;
    private long _references;
    private long _packed;
    private long _unpacked;

    /// <summary>The archive's name in messages.</summary>
    public string Title => title;

    /// <summary>Images that Docker's <c>manifest.json</c> lists.</summary>
    public IReadOnlyList<(IReadOnlyList<string> Names, IReadOnlyList<ImageReference> Parts)> FromDocker { get; private set; } = [];

    /// <summary>Images that OCI's <c>index.json</c> lists.</summary>
    public IReadOnlyList<ImageReference> FromIndex { get; private set; } = [];

    /// <summary>
    /// Reads the archive. <see cref="PackageLayout"/> describes <paramref name="position"/> and <paramref name="unpacks"/>.
    /// </summary>
    public static ImageArchive Read(
        string title,
        Stream stream,
        Func<long> position,
        Func<string, bool> unpacks,
        CancellationToken cancellationToken
    )
    {
        var archive = new ImageArchive(title, position, unpacks, cancellationToken);
        using var content = new PeekedStream(stream, 2);
        if (content.Beginning is [0x1f, 0x8b])
        {
            throw new PackageProblemException(PackageFileMessages.ImagesCompressed(title));
        }

        var names = new NameBudget(title);
        using var tar = new TarReader(new CancellableStream(content, cancellationToken));
        for (var entries = 1; tar.GetNextEntry() is { } entry; entries++)
        {
            if (entries > ArchiveLimits.ImageEntries)
            {
                throw new PackageProblemException(PackageFileMessages.TooManyImageFiles(title, ArchiveLimits.ImageEntries));
            }

            names.Count(entry);
            if (entry.EntryType != TarEntryType.GlobalExtendedAttributes)
            {
                archive.Add(entry, EntryName.Clean(entry.Name, title));
            }
        }

        archive.CheckLimits();
        return archive;
    }

    /// <summary>Length of a file, or null if it is missing. Follows links, because "docker save" writes each layer once.</summary>
    public long? Length(string file)
    {
        for (var hops = 0; hops < 10 && _links.TryGetValue(file, out var target); hops++)
        {
            file = target;
        }

        return _files.TryGetValue(file, out var length) ? length : null;
    }

    /// <summary>Content of a JSON file, or null if it is missing or has another format.</summary>
    public ImageDocument? Document(string file) => _documents.GetValueOrDefault(file);

    /// <summary>Names of the layers that were not unpacked and could be huge.</summary>
    /// <param name="isCompressed">False if the package's own compression finds no repetitions.</param>
    public HashSet<string> Suspicious(bool isCompressed)
    {
        var layers = _skipped.Where(l => l.HasRepetitions || !isCompressed).ToList();
        return layers.Sum(l => l.Length) > GzipContent.AlwaysSafe ? layers.Select(l => l.Name).ToHashSet(StringComparer.Ordinal) : [];
    }

    private void CheckLimits()
    {
        if (Math.Max(FromIndex.Count, FromDocker.Sum(image => Math.Max(1, image.Names.Count))) > ArchiveLimits.Images)
        {
            throw new PackageProblemException(PackageFileMessages.TooManyImages(title, ArchiveLimits.Images));
        }

        if (FromDocker.Sum(image => (long)Math.Max(1, image.Names.Count) * image.Parts.Count) > ArchiveLimits.References)
        {
            throw new PackageProblemException(PackageFileMessages.TooManyReferences(title, ArchiveLimits.References));
        }

        var walk = new ImageWalk(title, Document, cancellationToken);
        foreach (var image in FromIndex)
        {
            walk.FilesOf(image.File);
        }
    }

    private void Add(TarEntry entry, string name)
    {
        if (entry.EntryType is TarEntryType.SymbolicLink or TarEntryType.HardLink)
        {
            _links[name] = EntryName.Follow(name, entry.LinkName, entry.EntryType == TarEntryType.HardLink, title);
            return;
        }

        if (entry.EntryType is TarEntryType.Directory or TarEntryType.DirectoryList)
        {
            return;
        }

        _files[name] = entry.Length;
        if (entry.DataStream is not { } data)
        {
            return;
        }

        var before = position();
        using var content = new PeekedStream(data, 2);
        var isLayer = content.Beginning is [0x1f, 0x8b];
        var isUnpacked = isLayer && (entry.Length <= ShortLayer || unpacks(name));
        if (isUnpacked)
        {
            CheckLayer(content, name);
        }
        else if (content.Beginning is [(byte)'{' or (byte)'[', ..])
        {
            ReadDocument(content, name, entry.Length);
        }

        // TarReader would also skip the rest, but in small steps.
        data.CopyTo(Stream.Null, GzipContent.BufferSize);
        if (isLayer && !isUnpacked)
        {
            // A layer that stays packed would unpack to at least its own length.
            _packed += entry.Length;
            _unpacked += entry.Length;
            _skipped.Add((name, entry.Length, position() - before + Block < entry.Length * LeastRemainder));
        }
    }

    /// <summary>Unpacks a layer without storing it, because hosts will unpack it to their disks.</summary>
    private void CheckLayer(Stream content, string name)
    {
        using var layer = new GzipContent(content, PackageFileMessages.FileInArchive(name, title), cancellationToken);

        // Some programs write a layer as several gzip files in one. The length in the manifest shows whether it is complete.
        layer.CopyTo(Stream.Null, GzipContent.BufferSize);
        _packed += layer.PackedCount;
        _unpacked += layer.Count;
        if (GzipContent.IsBomb(_unpacked, _packed))
        {
            throw new PackageProblemException(PackageFileMessages.LayersTooLarge(title, _unpacked / 1048576));
        }
    }

    private void ReadDocument(Stream content, string name, long length)
    {
        var isIndex = name is "manifest.json" or "index.json";
        if (isIndex && length > MaxDocumentLength)
        {
            throw new PackageProblemException(PackageFileMessages.ImageListTooLong(name, title));
        }

        if (length > MaxDocumentLength || (_documentBytes += length) > MaxTotalLength)
        {
            // Manifests are much smaller, so this is a layer.
            return;
        }

        try
        {
            using var document = JsonDocument.Parse(content);
            switch (name)
            {
                case "manifest.json":
                    FromDocker = [.. ImageDocument.ReadDocker(document.RootElement)];
                    break;
                case "index.json":
                    FromIndex = ImageDocument.Read(document.RootElement).Children;
                    break;
                default:
                    _documents[name] = ImageDocument.Read(document.RootElement);
                    _references += _documents[name].Children.Count + _documents[name].Parts.Count;
                    if (_references > ArchiveLimits.References)
                    {
                        throw new PackageProblemException(PackageFileMessages.TooManyReferences(title, ArchiveLimits.References));
                    }

                    break;
            }
        }
        catch (JsonException) when (isIndex)
        {
            throw new PackageProblemException(PackageFileMessages.ImageListInvalid(name, title));
        }
        catch (JsonException)
        {
            // A layer may begin like a JSON file.
        }
    }
}
