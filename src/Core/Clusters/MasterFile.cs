namespace ClusterPanel.Core.Clusters;

/// <summary>A file that every master has, such as an audit policy.</summary>
/// <param name="Path">Its absolute path.</param>
public sealed record MasterFile(string Path, ClusterSecret Content);
