namespace ClusterPanel.Infrastructure.Persistence.Rows;

/// <summary>
/// A secret of a cluster's settings. It never changes, and stays as long as the cluster: a stopped change can have brought it to hosts, and
/// a snapshot of etcd can need an earlier key.
/// </summary>
internal sealed class SettingSecretRow
{
    public required Guid ClusterId { get; init; }

    public required string Id { get; init; }

    /// <summary>The content, encrypted.</summary>
    public required byte[] Content { get; init; }
}
