using System.Text.Json.Serialization;
using ClusterPanel.Core.Kubernetes;

namespace ClusterPanel.Core.Packages;

/// <summary>The contents of a package in Sealos 3's layout.</summary>
public sealed record PackageManifest
{
    /// <summary>Kubernetes version of the control plane's images.</summary>
    public required KubernetesVersion Version { get; init; }

    /// <summary>Architecture of the binaries, as Go names it.</summary>
    public required string Architecture { get; init; }

    /// <summary>Name of the pod network, from <c>kube/Metadata</c> or its manifest. Can be empty.</summary>
    public string CniName { get; init; } = "";

    /// <summary>True if the package contains a simulator of Kubernetes.</summary>
    [JsonPropertyName("StandIn")]
    public bool IsSimulator { get; init; }

    /// <summary>Paths of the CNI manifests in the package, for example <c>conf/net/cni.yaml</c>.</summary>
    public required IReadOnlyList<string> CniManifests { get; init; }

    /// <summary>
    /// Text of the manifests by path, without those that are too long or not text. Null if the package was registered before the panel
    /// stored them.
    /// </summary>
    public IReadOnlyDictionary<string, string>? CniTexts { get; init; }

    /// <summary>The add-ons, in the order of their names.</summary>
    public IReadOnlyList<AddOn> AddOns { get; init; } = [];

    /// <summary>Names of the files in <c>bin/</c>.</summary>
    public required IReadOnlyList<string> Binaries { get; init; }

    /// <summary>Names of the images in <c>images/images.tar</c>.</summary>
    public required IReadOnlyList<string> Images { get; init; }

    /// <summary>Size of every file in bytes, by its path in the package.</summary>
    public required IReadOnlyDictionary<string, long> Files { get; init; }

    /// <summary>Harmless irregularities, a sentence each.</summary>
    public IReadOnlyList<Message> Notes { get; init; } = [];

    /// <summary>When the file was last modified. Null for packages that earlier versions of the panel registered.</summary>
    public DateTimeOffset? FileTime { get; init; }

    /// <summary>
    /// Version of containerd in the package, for example <c>1.3.9</c>. Null if its archive does not state it, and for packages that earlier
    /// versions of the panel registered.
    /// </summary>
    public string? ContainerdVersion { get; init; }

    /// <summary>The text of <c>manifest.json</c>, which built packages have, or null.</summary>
    public string? PartsJson { get; init; }

    /// <summary>The parts that <see cref="PartsJson"/> lists.</summary>
    [JsonIgnore]
    public IReadOnlyList<PackagePart> Parts => PackagePart.Read(PartsJson);

    /// <summary>Path of the container runtime's archive in the package.</summary>
    public string RuntimeArchive =>
        Files
            .Keys.Where(f =>
                f.StartsWith("containerd/cri-containerd-cni-linux", StringComparison.Ordinal)
                && f.EndsWith(".tar.gz", StringComparison.Ordinal)
            )
            .Order(StringComparer.Ordinal)
            .FirstOrDefault()
        ?? "docker/docker.tgz";

    /// <summary>The container runtime in the package.</summary>
    public RuntimeKind Runtime =>
        RuntimeArchive.StartsWith("docker/", StringComparison.Ordinal) ? RuntimeKind.Docker : RuntimeKind.Containerd;

    /// <summary>Size of the unpacked package in bytes.</summary>
    public long UnpackedSize => Files.Values.Sum();
}
