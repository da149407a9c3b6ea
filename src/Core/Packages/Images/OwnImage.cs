namespace ClusterPanel.Core.Packages;

/// <summary>A container image that the owner has uploaded, for nodes without a registry.</summary>
/// <param name="Name">Its full name.</param>
/// <param name="Architecture">The architecture of the nodes that can run it.</param>
/// <param name="Piece">SHA-256 of the compressed archive in which nodes get it. Images that share a large layer share the archive.</param>
/// <param name="Size">Size of that archive in bytes.</param>
/// <param name="UploadedAt">When the panel has received it.</param>
public sealed record OwnImage(string Name, string Architecture, string Piece, long Size, DateTimeOffset UploadedAt);
