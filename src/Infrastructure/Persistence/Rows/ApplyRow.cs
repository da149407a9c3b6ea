using ClusterPanel.Core.ClusterFiles;

namespace ClusterPanel.Infrastructure.Persistence.Rows;

/// <summary>An apply, with the fields that queries need.</summary>
internal sealed class ApplyRow
{
    public required Guid Id { get; init; }

    public required Guid ClusterId { get; init; }

    public required Apply Apply { get; set; }

    public int Version { get; set; }

    /// <summary>The encrypted request. Null after the apply has ended.</summary>
    public byte[]? Request { get; set; }
}
