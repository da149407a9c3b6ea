using ClusterPanel.Core.Kubernetes;

namespace ClusterPanel.Core.Packages;

/// <summary>A registered offline package: an archive with Kubernetes binaries and images for one version and architecture.</summary>
public sealed class OfflinePackage
{
    /// <summary>ID of the package.</summary>
    public Guid Id { get; init; } = Guid.NewGuid();

    /// <summary>File name, for users.</summary>
    public required string FileName { get; init; }

    /// <summary>Path on the panel's disk.</summary>
    public required string Path { get; init; }

    /// <summary>Size in bytes.</summary>
    public required long Size { get; init; }

    /// <summary>SHA-256 of the file in lowercase hexadecimal. Hosts check their copy with it.</summary>
    public required string Sha256 { get; init; }

    /// <summary>The contents of the package.</summary>
    public required PackageManifest Manifest { get; init; }

    /// <summary>
    /// URL from which hosts download the package, for example https://files.example.org/kube1.20.2.tar.gz. Null if the panel sends it over
    /// SSH.
    /// </summary>
    public string? HostAddress { get; set; }

    /// <summary>When the package was registered.</summary>
    public DateTimeOffset RegisteredAt { get; init; }

    /// <summary>The current state of the file. It is not stored. The store checks it whenever it reads the package.</summary>
    public PackageFileState FileState { get; set; }

    /// <summary>What users should know about the package, a sentence each.</summary>
    public IReadOnlyList<Message> Notes =>
        KubernetesReleases.Notice(Manifest.Version) is { } notice ? [notice, .. Manifest.Notes] : Manifest.Notes;

    /// <summary>Why the package cannot be used, and what to do. Null if it can be used.</summary>
    public Message? Obstacle =>
        Unsupported(Manifest.Version) is not null
            ? PackageMessages.PackageNotSupported(Manifest.Version)
            : FileState switch
            {
                PackageFileState.Changed => PackageMessages.FileChanged(Path),
                PackageFileState.Missing => PackageMessages.FileMissing(Path),
                _ => null,
            };

    /// <summary>Why the panel does not support a package's version, as the rest of a sentence about the package. Null if it does.</summary>
    public static Message? Unsupported(KubernetesVersion version) =>
        version.IsAtLeast(1, 16) ? null : PackageMessages.VersionNotSupported(version);
}
