namespace ClusterPanel.Core.Hosts;

/// <summary>The progress of an upload.</summary>
/// <param name="Sent">Bytes that the host has received.</param>
/// <param name="Total">Size of the file in bytes.</param>
public readonly record struct UploadProgress(long Sent, long Total);
