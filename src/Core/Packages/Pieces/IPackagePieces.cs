namespace ClusterPanel.Core.Packages;

/// <summary>Splits a package into pieces when a host first needs it, and keeps them on the panel's disk.</summary>
public interface IPackagePieces
{
    /// <summary>The pieces of a package.</summary>
    /// <param name="compression">What the host can read.</param>
    /// <param name="beforeSplit">Called if the package has to be split now.</param>
    /// <exception cref="ConflictException">The package's file has changed, or the pieces cannot be written.</exception>
    Task<IReadOnlyList<PackagePiece>> GetAsync(
        OfflinePackage package,
        PieceCompression compression,
        Func<Task> beforeSplit,
        CancellationToken cancellationToken
    );

    /// <summary>Deletes the pieces of a package.</summary>
    void Delete(OfflinePackage package);
}
