namespace ClusterPanel.Core.Packages;

/// <summary>A compressed tar archive with a piece of a package, which the panel sends only to hosts that need it.</summary>
/// <param name="Name"><see cref="Files"/>, <see cref="Programs"/>, or a name for images.</param>
/// <param name="Path">Path on the panel's disk.</param>
/// <param name="Size">Size in bytes.</param>
/// <param name="Sha256">SHA-256 of the file in lowercase hexadecimal.</param>
/// <param name="Images">Its images. Empty for files and programs.</param>
public sealed record PackagePiece(string Name, string Path, long Size, string Sha256, IReadOnlyList<PieceImage> Images)
{
    /// <summary>The piece with manifests and add-ons.</summary>
    public const string Files = "files";

    /// <summary>The piece with Kubernetes' programs and the container runtime.</summary>
    public const string Programs = "programs";
}
