using ClusterPanel.Core;
using ClusterPanel.Core.Packages;

namespace ClusterPanel.Tests.Fakes;

/// <summary>One piece of 1 MiB for the files, for the programs and for each image, whose ID is <c>sha256:NAME</c>.</summary>
public sealed class FakePackagePieces : IPackagePieces
{
    /// <summary>Why the package cannot be split, or null.</summary>
    public Message? Obstacle { get; set; }

    public Task<IReadOnlyList<PackagePiece>> GetAsync(
        OfflinePackage package,
        PieceCompression compression,
        Func<Task> beforeSplit,
        CancellationToken cancellationToken
    )
    {
        var images = package.Manifest.Images.Select(ImageName.Full);
        return Obstacle is { } why
            ? throw new ConflictException(why)
            : Task.FromResult<IReadOnlyList<PackagePiece>>([
                Piece(PackagePiece.Files),
                Piece(PackagePiece.Programs),
                .. images.Select(i => Piece($"images-{i.Split('/')[^1].Split(':')[0]}", new PieceImage(i, [$"sha256:{i}"]))),
            ]);

        PackagePiece Piece(string name, params PieceImage[] images) =>
            new(name, $"/pieces/{name}.tar.{(compression == PieceCompression.Zstd ? "zst" : "gz")}", 1 << 20, package.Sha256, images);
    }

    public void Delete(OfflinePackage package) { }
}
