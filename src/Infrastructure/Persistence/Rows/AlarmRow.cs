namespace ClusterPanel.Infrastructure.Persistence.Rows;

/// <summary>What was reported about a cluster, and its mute.</summary>
internal sealed class AlarmRow
{
    public required Guid ClusterId { get; init; }

    /// <summary>An <see cref="Core.Notifications.AlarmState"/> in JSON, or null. Panels compare the text to see who was faster.</summary>
    public string? State { get; set; }

    public DateTimeOffset? MutedUntil { get; set; }
}
