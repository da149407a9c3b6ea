namespace ClusterPanel.Core.Edits;

/// <summary>The edits by hand of a cluster.</summary>
/// <param name="Unread">What could not be compared, and why.</param>
/// <param name="ReadAt">When the reading began.</param>
public sealed record HandEdits(IReadOnlyList<HandEdit> All, IReadOnlyList<Message> Unread, DateTimeOffset ReadAt)
{
    /// <summary>The version of the cluster's record at that time. A later deployment can have kept or reverted them.</summary>
    public int ClusterVersion { get; init; }
}
