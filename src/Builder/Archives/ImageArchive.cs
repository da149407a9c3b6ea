using System.Text.Json;
using ClusterPanel.Builder.Parts;
using ClusterPanel.Builder.Sources;

namespace ClusterPanel.Builder.Archives;

/// <summary>
/// Packs images from the cache as an OCI layout. It names each platform's manifest, because older versions of ctr want all platforms of an
/// index.
/// </summary>
internal static class ImageArchive
{
    public static async Task WriteAsync(IEnumerable<Part> parts, Cache cache, Stream output, CancellationToken cancellationToken)
    {
        await using var images = new Archive(output, compress: false, cancellationToken);
        var (manifests, saved, blobs) = (new List<object>(), new List<object>(), new SortedSet<string>(StringComparer.Ordinal));
        foreach (var image in parts)
        {
            var manifest = ImageManifest.Parse(await File.ReadAllTextAsync(cache.PathOf(image.Sha256!), cancellationToken))!;
            blobs.UnionWith([image.Sha256!, .. manifest.Blobs.Select(b => b.Sha256)]);
            var files = manifest.Blobs.Select(b => $"blobs/sha256/{b.Sha256}").ToList();
            saved.Add(
                new
                {
                    Config = files[0],
                    RepoTags = new[] { image.Name },
                    Layers = files[1..],
                }
            );
            manifests.Add(
                new
                {
                    mediaType = manifest.MediaType,
                    digest = $"sha256:{image.Sha256}",
                    size = new FileInfo(cache.PathOf(image.Sha256!)).Length,
                    annotations = new Dictionary<string, string>
                    {
                        ["io.containerd.image.name"] = image.Name,
                        ["org.opencontainers.image.ref.name"] = image.Name,
                    },
                }
            );
        }

        await images.AddTextAsync("oci-layout", """{"imageLayoutVersion":"1.0.0"}""");
        await images.AddTextAsync("index.json", JsonSerializer.Serialize(new { schemaVersion = 2, manifests }));
        // As "docker save" writes it. In an OCI layout, skopeo does not find the images that have Docker's media types.
        await images.AddTextAsync("manifest.json", JsonSerializer.Serialize(saved));
        foreach (var blob in blobs)
        {
            await images.AddFileAsync($"blobs/sha256/{blob}", cache.PathOf(blob));
        }
    }
}
