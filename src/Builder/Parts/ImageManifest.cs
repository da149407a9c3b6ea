using System.Text.Json;
using ClusterPanel.Builder.Sources;

namespace ClusterPanel.Builder.Parts;

/// <summary>The manifest of an image, or an index of the manifests for several platforms.</summary>
internal sealed record ImageManifest(
    string MediaType = "application/vnd.oci.image.manifest.v1+json",
    ImageManifest.Descriptor? Config = null,
    IReadOnlyList<ImageManifest.Descriptor>? Layers = null,
    IReadOnlyList<ImageManifest.Descriptor>? Manifests = null
)
{
    private const string Algorithm = "sha256:";

    public IEnumerable<Descriptor> Blobs => Config is null ? [] : [Config, .. Layers ?? []];

    /// <returns>Null if the text is neither.</returns>
    public static ImageManifest? Parse(string json) =>
        Read<ImageManifest>(json) is ({ Config: not null, Manifests: null } or { Config: null, Manifests: not null }) and var manifest
        && (manifest.Manifests ?? manifest.Blobs).All(d =>
            d?.Digest?.StartsWith(Algorithm, StringComparison.Ordinal) == true && Cache.IsSha256(d.Sha256)
        )
            ? manifest
            : null;

    /// <summary>The platform in an image's configuration, or null.</summary>
    public static Platform? PlatformOf(string configuration) => Read<Platform>(configuration);

    private static T? Read<T>(string json)
        where T : class
    {
        try
        {
            return JsonSerializer.Deserialize<T>(json, JsonSerializerOptions.Web);
        }
        catch (Exception e) when (e is JsonException or ArgumentException)
        {
            return null;
        }
    }

    internal sealed record Descriptor(string Digest, long Size, Platform? Platform)
    {
        public string Sha256 => Digest[Algorithm.Length..];
    }

    internal sealed record Platform(string Os, string Architecture);
}
