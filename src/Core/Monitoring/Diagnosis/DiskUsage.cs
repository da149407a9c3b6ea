namespace ClusterPanel.Core.Monitoring;

/// <summary>A file system of a node.</summary>
/// <param name="Mount">Where it is mounted.</param>
/// <param name="UsedBytes">Space in use.</param>
/// <param name="AvailableBytes">Free space, without the part that is reserved for root.</param>
/// <param name="InodesPercent">Inodes in use, or null if their number has no limit.</param>
public sealed record DiskUsage(string Mount, long UsedBytes, long AvailableBytes, int? InodesPercent);
