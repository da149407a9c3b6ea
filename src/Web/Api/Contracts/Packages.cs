namespace ClusterPanel.Web.Api.Contracts;

/// <summary>A registered package.</summary>
/// <param name="Id">ID.</param>
/// <param name="FileName">File name.</param>
/// <param name="Path">Path of the file on the panel's server.</param>
/// <param name="Size">Size in bytes.</param>
/// <param name="Sha256">SHA-256 of the file.</param>
/// <param name="Version">Kubernetes version.</param>
/// <param name="Architecture">CPU architecture of its binaries.</param>
/// <param name="SupportEnds">Last day on which the Kubernetes project publishes patches for its version; null if unknown.</param>
/// <param name="StandIn">True for the lab's simulator, which is not Kubernetes.</param>
/// <param name="CniManifests">CNI manifests in the package.</param>
/// <param name="AddOns">Names of the add-ons in the package.</param>
/// <param name="Runtime">Container runtime in the package.</param>
/// <param name="FileState">Current state of its file.</param>
/// <param name="Obstacle">Why the package cannot be used, and how to fix it; null if it is usable.</param>
/// <param name="HostAddress">URL from which hosts download the package; null if the panel sends it over SSH.</param>
internal record PackageAnswer(
    Guid Id,
    string FileName,
    string Path,
    long Size,
    string Sha256,
    string Version,
    string Architecture,
    DateOnly? SupportEnds,
    bool StandIn,
    IReadOnlyList<string> CniManifests,
    IReadOnlyList<string> AddOns,
    RuntimeKind Runtime,
    PackageFileState FileState,
    string? Obstacle,
    string? HostAddress
)
{
    public static PackageAnswer Of(Core.Packages.OfflinePackage package) =>
        new(
            package.Id,
            package.FileName,
            package.Path,
            package.Size,
            package.Sha256,
            package.Manifest.Version.ToString(),
            package.Manifest.Architecture,
            package.Manifest.Version.Release.SupportEnds,
            package.Manifest.IsSimulator,
            package.Manifest.CniManifests,
            [.. package.Manifest.AddOns.Select(a => a.Name)],
            package.Manifest.Runtime.ToContract(),
            package.FileState.ToContract(),
            package.Obstacle?.English,
            package.HostAddress
        );
}

/// <summary>A registered package and what is in it.</summary>
internal sealed record PackageDetails : PackageAnswer
{
    public PackageDetails(Core.Packages.OfflinePackage package)
        : base(Of(package)) =>
        (Images, Binaries, Notes, UnpackedSize) = (
            package.Manifest.Images,
            package.Manifest.Binaries,
            [.. package.Notes.Select(n => n.English)],
            package.Manifest.UnpackedSize
        );

    /// <summary>Names of its images.</summary>
    public IReadOnlyList<string> Images { get; }

    /// <summary>Names of its binaries.</summary>
    public IReadOnlyList<string> Binaries { get; }

    /// <summary>Harmless peculiarities of the package.</summary>
    public IReadOnlyList<string> Notes { get; }

    /// <summary>Bytes on a host's disk.</summary>
    public long UnpackedSize { get; }
}

/// <summary>An upload or download in progress.</summary>
/// <param name="Id">ID of the upload or download.</param>
/// <param name="FileName">File name.</param>
/// <param name="Size">Total bytes; null until the server has reported them.</param>
/// <param name="Received">Received bytes. An upload resumes after them.</param>
/// <param name="Address">URL of a download; null for an upload.</param>
/// <param name="Problem">Why the transfer makes no progress, or null.</param>
/// <param name="Stopped">True if it does not continue automatically: request it again.</param>
internal sealed record IncomingAnswer(Guid Id, string FileName, long? Size, long Received, string? Address, string? Problem, bool Stopped);

/// <summary>Container runtime in a package.</summary>
internal enum RuntimeKind
{
    Containerd,
    Docker,
}

/// <summary>State of a package's file, compared with its registration.</summary>
internal enum PackageFileState
{
    Unchanged,
    Changed,
    Missing,
}
