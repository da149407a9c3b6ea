using System.Formats.Tar;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Packages;

namespace ClusterPanel.Infrastructure.Packages;

/// <summary>
/// Splits <c>images.tar</c> into archives of the same format, one for each image. Images that share a large layer stay together, unless
/// workers need only one of them.
/// </summary>
internal sealed partial class ImageSplitter
{
    private const string OciIndex = "index.json";
    private const string DockerIndex = "manifest.json";
    private const long LargeLayer = 8 << 20;
    private const int MaxLinks = 10;

    private readonly Dictionary<string, TarEntry> _entries = [];
    private readonly List<Listed> _listed = [];

    private ImageSplitter(TarReader tar, CancellationToken cancellationToken)
    {
        var walk = new ImageWalk(PackageFileMessages.Itself, Document, cancellationToken);
        foreach (var (name, entry) in PackageSplitter.Entries(tar))
        {
            _entries[name] = entry;
        }

        foreach (var json in List(OciIndex, root => root["manifests"]))
        {
            var image = ImageDocument.Reference(json.Deserialize<JsonElement>());
            var files = walk.FilesOf(image.File);
            if (image.Name is not null && ImageName.Full(image.Name) != image.Name)
            {
                // ctr would keep a short name, under which kubelet does not find the image.
                json["annotations"]!["io.containerd.image.name"] = ImageName.Full(image.Name);
            }

            _listed.Add(new(OciIndex, json, image.Name is null ? [] : [ImageName.Full(image.Name)], files));
        }

        foreach (var json in List(DockerIndex, root => root))
        {
            var (names, parts) = ImageDocument.ReadDocker(new JsonArray(json.DeepClone()).Deserialize<JsonElement>()).Single();
            _listed.Add(new(DockerIndex, json, [.. names.Select(ImageName.Full)], [.. parts.Select((p, i) => (p.File, i == 0))]));
        }
    }

    public static List<PackagePiece> Split(PackageManifest package, Stream archive, PieceWriter writer)
    {
        var ofWorkers = PackageImages.For(package, NodeRole.Worker);
        return Split(archive, writer, ofWorkers, package.Images.Except(ofWorkers));
    }

    /// <summary>Images of different lists get different pieces.</summary>
    public static List<PackagePiece> Split(Stream archive, PieceWriter writer, params IEnumerable<string>[] lists)
    {
        using var tar = new TarReader(archive, leaveOpen: true);
        var splitter = new ImageSplitter(tar, writer.CancellationToken);
        var groups = lists.SelectMany(splitter.Group).ToList();

        // Each piece gets its own copy of the small layers that images share.
        var total = groups.Sum(splitter.Length);
        if (GzipContent.IsBomb(total, archive.Length))
        {
            throw new PackageProblemException(
                PackageFileMessages.ImagesTooLarge(total >> 20, ArchiveLimits.Ratio, ArchiveLimits.UnpackedGiB)
            );
        }

        return [.. groups.Select((names, i) => splitter.Write(FormattableString.Invariant($"images-{i + 1}"), names, writer))];
    }

    private static GnuTarEntry Text(JsonNode json) =>
        new(TarEntryType.RegularFile, "text")
        {
            ModificationTime = DateTimeOffset.UnixEpoch.AddDays(1),
            DataStream = new MemoryStream(JsonSerializer.SerializeToUtf8Bytes(json, Unescaped)),
        };

    // A script on hosts can read the index.
    private static JsonSerializerOptions Unescaped { get; } = new() { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    [GeneratedRegex("[0-9a-f]{64}", RegexOptions.CultureInvariant)]
    private static partial Regex Digest();

    private List<List<string>> Group(IEnumerable<string> images)
    {
        List<(List<string> Names, HashSet<TarEntry> Large)> groups = [];
        foreach (var name in images.Select(ImageName.Full))
        {
            // Names that share a configuration belong to one image.
            var files = Of([name]).SelectMany(l => l.Files).Where(f => f.IsConfiguration || Find(f.Name)?.Length >= LargeLayer);
            var large = files.Select(f => Find(f.Name)).OfType<TarEntry>().ToHashSet();
            var related = groups.FindAll(g => g.Large.Overlaps(large));
            groups.RemoveAll(related.Contains);
            groups.Add(([.. related.SelectMany(g => g.Names), name], [.. related.SelectMany(g => g.Large), .. large]));
        }

        return groups.ConvertAll(g => g.Names);
    }

    private long Length(List<string> names) =>
        Of(names).SelectMany(l => l.Files).Select(f => Find(f.Name)).Distinct().Sum(entry => entry?.Length ?? 0);

    private PackagePiece Write(string piece, List<string> names, PieceWriter writer)
    {
        var listed = Of(names).ToLookup(l => l.Index);
        List<(string, TarEntry)> entries = [];
        IEnumerable<string> files = [.. Of(names).SelectMany(l => l.Files).Select(f => f.Name)];
        if (listed[OciIndex].Any())
        {
            var index = Parse(OciIndex)!;
            index["manifests"] = new JsonArray([.. listed[OciIndex].Select(l => l.Json.DeepClone())]);
            entries.Add((OciIndex, Text(index)));
            files = files.Prepend("oci-layout");
        }

        if (listed[DockerIndex].Any())
        {
            entries.Add((DockerIndex, Text(new JsonArray([.. listed[DockerIndex].Select(l => l.Json.DeepClone())]))));
        }

        // "docker save" writes a layer once, and links to it. The first name that a piece has for it takes the data.
        Dictionary<TarEntry, string> written = [];
        foreach (var file in files.Distinct())
        {
            if (Find(file) is { } entry)
            {
                entries.Add((file, written.TryAdd(entry, file) ? entry : Link(file, written[entry], entry)));
            }
        }

        return writer.Write(piece, entries, names.ConvertAll(name => new PieceImage(name, Ids(name))));
    }

    private static GnuTarEntry Link(string name, string target, TarEntry like) =>
        new(TarEntryType.SymbolicLink, name)
        {
            LinkName = string.Concat(Enumerable.Repeat("../", name.Count('/'))) + target,
            ModificationTime = like.ModificationTime,
        };

    private List<string> Ids(string name) =>
        [.. Of([name]).SelectMany(l => l.Files).Where(f => f.IsConfiguration).Select(f => $"sha256:{Digest().Match(f.Name)}").Distinct()];

    private IEnumerable<Listed> Of(IReadOnlyList<string> names) => _listed.Where(l => l.Names.Exists(names.Contains));

    private ImageDocument? Document(string file) => Parse(file) is { } json ? ImageDocument.Read(json.Deserialize<JsonElement>()) : null;

    private IEnumerable<JsonObject> List(string file, Func<JsonNode, JsonNode?> select) =>
        Parse(file) is { } root && (root is JsonObject) == (file == OciIndex) && select(root) is JsonArray items
            ? items.OfType<JsonObject>()
            : [];

    private JsonNode? Parse(string file)
    {
        try
        {
            var data = Find(file) is { Length: < LargeLayer } entry ? entry.DataStream : null;
            data?.Position = 0;
            return data is null ? null : JsonNode.Parse(data);
        }
        catch (JsonException)
        {
            return null;
        }
    }

    private TarEntry? Find(string file)
    {
        for (var hops = 0; hops < MaxLinks && _entries.TryGetValue(file, out var entry); hops++)
        {
            if (entry.EntryType is not (TarEntryType.SymbolicLink or TarEntryType.HardLink))
            {
                return entry;
            }

            file = EntryName.Follow(file, entry.LinkName, entry.EntryType == TarEntryType.HardLink, ImageArchive.Name);
        }

        return null;
    }

    private sealed record Listed(string Index, JsonObject Json, List<string> Names, List<(string Name, bool IsConfiguration)> Files);
}
