namespace ClusterPanel.Core.Engine;

/// <summary>A file that the panel sends to a host.</summary>
/// <param name="LocalPath">Path on the panel's disk.</param>
/// <param name="RemotePath">Path on the host. The file gets it only after its SHA-256 was verified.</param>
/// <param name="Size">Size in bytes.</param>
/// <param name="Sha256">SHA-256 in lowercase hexadecimal.</param>
public sealed record UploadFile(string LocalPath, string RemotePath, long Size, string Sha256);
