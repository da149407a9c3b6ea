namespace ClusterPanel.Core.Notifications;

/// <summary>A finding that lowers a cluster's health, or did so recently.</summary>
/// <param name="Key">The finding's key.</param>
/// <param name="Since">When it last began.</param>
public sealed record AlarmCause(string Key, DateTimeOffset Since)
{
    /// <summary>When it ended, or null while it lasts.</summary>
    public DateTimeOffset? EndedAt { get; init; }

    /// <summary>True while receivers believe that it lasts.</summary>
    public bool IsReported { get; init; }

    /// <summary>How often it was reported.</summary>
    public int Reports { get; init; }

    internal bool Flaps => Reports >= 3;
}
