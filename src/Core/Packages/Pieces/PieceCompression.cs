namespace ClusterPanel.Core.Packages;

/// <summary>How a <see cref="PackagePiece"/> is compressed.</summary>
public enum PieceCompression
{
    /// <summary>For hosts without zstd.</summary>
    Gzip,

    /// <summary>Several times faster to read.</summary>
    Zstd,
}
