namespace ClusterPanel.Builder.Sources;

/// <summary>Where an image's manifests and blobs are: in a registry, or in a folder that <c>skopeo copy … dir:</c> has written.</summary>
internal sealed class Repository
{
    public const string DockerHub = "registry-1.docker.io";

    private readonly Uri _address;
    private readonly string _tag;

    /// <param name="image">Upstream's name, with registry and tag.</param>
    public Repository(string image, Mirrors mirrors)
    {
        var name = image[..image.LastIndexOf(':')];
        var mirror = mirrors.FindForRepository(name);
        var address = mirror ?? new Uri($"https://{name}");
        _address = address.Host == "docker.io" ? new UriBuilder(address) { Host = DockerHub }.Uri : address;
        _tag = image[(name.Length + 1)..];
        Mirror = mirror is null ? null : Mirrors.NameOf(mirror);
    }

    /// <summary>The mirror's name, or null for upstream.</summary>
    public string? Mirror { get; }

    /// <param name="sha256">The manifest's digest, or null for the tag's.</param>
    public Uri Manifest(string? sha256)
    {
        if (!_address.IsFile)
        {
            return InRegistry(sha256 is null ? $"manifests/{_tag}" : $"manifests/sha256:{sha256}");
        }

        // Only the manifests below an index have their digest in their name.
        var ofPlatform = InFolder($"{sha256}.manifest.json");
        return File.Exists(ofPlatform.LocalPath) ? ofPlatform : InFolder("manifest.json");
    }

    public Uri Blob(string sha256) => _address.IsFile ? InFolder(sha256) : InRegistry($"blobs/sha256:{sha256}");

    private Uri InRegistry(string path) => new(_address, $"/v2{_address.AbsolutePath}/{path}");

    private Uri InFolder(string file) => new($"{_address.AbsoluteUri}/{_tag}/{file}");
}
