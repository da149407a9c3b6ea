using System.Formats.Tar;
using System.IO.Compression;
using ClusterPanel.Core;
using ClusterPanel.Core.Builds;
using ClusterPanel.Core.Kubernetes;

namespace ClusterPanel.Builder.Parts;

/// <summary>What a build takes over from an earlier one, to have the same contents with the newest patches.</summary>
public static class EarlierPackage
{
    private const string Field = "like";
    private const string ListInPackage = "kube/manifest.json";

    /// <summary>The request for the same contents.</summary>
    /// <param name="path">A built package, or its <c>manifest.json</c>.</param>
    /// <param name="cache">The folder of downloads, which can have the owner's own files.</param>
    /// <param name="folder">An empty folder, which gets the owner's own files.</param>
    /// <exception cref="InvalidInputException">The file is neither, or one of the owner's files is missing.</exception>
    public static async Task<BuildRequest> ReadAsync(string path, string cache, string folder, CancellationToken cancellationToken)
    {
        var list =
            Path.GetExtension(path) == ".json"
                ? CopyOwnFiles(
                    PartList.Parse(await File.ReadAllTextAsync(path, cancellationToken), Path.GetDirectoryName(path)!, Field),
                    cache,
                    folder
                )
                : await UnpackOwnFilesAsync(path, folder, cancellationToken);
        var network = list.Parts.FirstOrDefault(p => p.Kind == PartKind.PodNetwork);
        return new($"1.{list.Kubernetes.Minor}", list.Architecture)
        {
            PodNetwork = network is null ? BuildRequest.NoNetwork : NameOrFile(network),
            OwnNetworkName = network?.Name ?? "cni",
            AddOns = [.. list.Parts.Where(p => p.Kind == PartKind.AddOn).Select(NameOrFile)],
            Programs = [.. list.Parts.Where(p => p is { Kind: PartKind.Program, IsDownload: false }).Select(NameOrFile)],
            Earlier = list,
        };

        string NameOrFile(Part part) => part.IsDownload ? part.Name : Path.Combine(folder, PathInPackage(part));
    }

    /// <summary>The table's line, unless the owner has chosen another for this Kubernetes, or the earlier package is ahead.</summary>
    internal static (PartLine Line, bool IsChosen) Continue(PartLine table, PartList? earlier, KubernetesVersion kubernetes)
    {
        var part = earlier?.Parts.FirstOrDefault(p => p.IsDownload && p.Name == Upstream.PartOf(table));

        // The version of Traefik's CRDs is only in their address.
        var text = table.Part == Upstream.GatewayApi ? part?.Source.Split('/')[^2].TrimStart('v') : part?.Version;
        if (part is null || !Version.TryParse(text, out var version) || version.Build < 0)
        {
            return (table, false);
        }

        var staysChosen = part.Chosen && earlier!.Kubernetes.Minor == kubernetes.Minor;
        return (staysChosen || version > table.Oldest ? table with { Oldest = version } : table, staysChosen);
    }

    /// <summary>
    /// The owner's images, and those of the earlier manifests. A node that joins before the pod network is updated still needs the latter.
    /// </summary>
    internal static IEnumerable<Part> KeptImages(PartList earlier, IReadOnlyList<Part> found)
    {
        var images = found.Where(p => p.Kind == PartKind.Image).ToList();
        var replaced = images.Where(i => !i.Chosen).Select(RepositoryOf).ToHashSet();
        var kept =
            from image in earlier.Parts.ExceptBy(images.Select(i => i.Name), i => i.Name)
            where image is { Kind: PartKind.Image, Superseded: false } && (image.Chosen || !KubeadmImages.IsOneOf(image.Name))
            select ImageReference.Parse(image.Source)! with
            {
                Chosen = image.Chosen,
                Superseded = !image.Chosen && replaced.Contains(RepositoryOf(image)),
            };
        return kept;

        static string RepositoryOf(Part image) => image.Name[..image.Name.LastIndexOf(':')];
    }

    private static string PathInPackage(Part part) =>
        part.Kind switch
        {
            PartKind.PodNetwork => $"kube/conf/net/{part.Name}.yaml",
            PartKind.AddOn => $"kube/addons/{part.Name}.yaml",
            _ => $"kube/bin/{part.Name}",
        };

    private static IEnumerable<Part> OwnFiles(PartList list) => list.Parts.Where(p => p.Kind != PartKind.Image && !p.IsDownload);

    private static string Prepare(string folder, string path)
    {
        var file = new FileInfo(Path.Combine(folder, path));
        file.Directory!.Create();
        return file.FullName;
    }

    private static PartList CopyOwnFiles(PartList list, string cache, string folder)
    {
        foreach (var part in OwnFiles(list))
        {
            var source = new[] { part.Source, Path.Combine(cache, part.Sha256!) }.FirstOrDefault(File.Exists)
                ?? throw new InvalidInputException(Field, BuilderMessages.OwnFileMissing(part.Source));
            File.Copy(source, Prepare(folder, PathInPackage(part)));
        }

        return list;
    }

    // The list is the package's first file, and the owner's files come before the large ones.
    private static async Task<PartList> UnpackOwnFilesAsync(string path, string folder, CancellationToken cancellationToken)
    {
        try
        {
            await using var tar = new TarReader(new GZipStream(File.OpenRead(path), CompressionMode.Decompress));
            var list = PartList.Parse(
                await new StreamReader(await NextAsync(tar, ListInPackage)).ReadToEndAsync(cancellationToken),
                "",
                Field
            );
            foreach (var own in OwnFiles(list).OrderBy(p => !p.IsManifest).Select(PathInPackage))
            {
                await using var file = File.Create(Prepare(folder, own));
                await (await NextAsync(tar, own)).CopyToAsync(file, cancellationToken);
            }

            return list;
        }
        catch (Exception e) when (e is InvalidDataException or EndOfStreamException)
        {
            throw new InvalidInputException(Field, BuilderMessages.NotABuiltPackage(path));
        }

        async Task<Stream> NextAsync(TarReader tar, string name)
        {
            while (await tar.GetNextEntryAsync(copyData: false, cancellationToken) is { } entry)
            {
                if (entry.Name == name)
                {
                    return entry.DataStream ?? Stream.Null;
                }
            }

            throw new InvalidDataException();
        }
    }
}
