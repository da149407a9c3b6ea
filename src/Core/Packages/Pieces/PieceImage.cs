namespace ClusterPanel.Core.Packages;

/// <summary>An image in a <see cref="PackagePiece"/>.</summary>
/// <param name="Name">Its full name.</param>
/// <param name="Ids">The digest of its configuration, by which runtimes identify it, for each platform that the package has.</param>
public sealed record PieceImage(string Name, IReadOnlyList<string> Ids);
