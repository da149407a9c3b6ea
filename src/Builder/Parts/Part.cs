using System.Text.Json.Serialization;

namespace ClusterPanel.Builder.Parts;

/// <summary>A file or an image of a package.</summary>
/// <param name="Kind">What becomes of it.</param>
/// <param name="Name">Its name in the package. That of an image has upstream's registry, and a tag.</param>
/// <param name="Version">Its version, or empty for the owner's own file.</param>
/// <param name="Source">Upstream's URL or name of the image, or the path of the owner's own file.</param>
public sealed record Part(PartKind Kind, string Name, string Version, string Source)
{
    /// <summary>Of the file, or of the image's manifest. Null until it is known.</summary>
    public string? Sha256 { get; init; }

    /// <summary>Where upstream publishes the checksum, or null if it does not.</summary>
    public string? ChecksumUrl { get; init; }

    /// <summary>The mirror if only that one vouches for <see cref="Sha256"/>.</summary>
    public string? Mirror { get; init; }

    /// <summary>How a build has found the patch. Null if the owner has fixed it, and for what has no line.</summary>
    public PatchOrigin? Patch { get; init; }

    /// <summary>True if the owner has named the image, or the version's line. A package like this one keeps that choice.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool Chosen { get; init; }

    /// <summary>True for an image that only the previous package's manifests name. The next package lacks it.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool Superseded { get; init; }

    internal bool IsManifest => Kind is PartKind.PodNetwork or PartKind.AddOn;

    internal bool IsDownload => Source.StartsWith("https://", StringComparison.Ordinal);
}

public enum PartKind
{
    Program,
    Crictl,
    Containerd,
    Runc,
    CniPlugins,
    PodNetwork,
    Image,
    AddOn,
}
