using ClusterPanel.Core.Monitoring;

namespace ClusterPanel.Core.Notifications;

/// <summary>What receivers know of a cluster's health. It is stored, so that no restart and no second panel repeats a message.</summary>
public sealed record AlarmState
{
    /// <summary>The health in the last message.</summary>
    public HealthLevel Reported { get; init; } = HealthLevel.Healthy;

    /// <summary>The health that was last seen.</summary>
    public HealthLevel Level { get; init; } = HealthLevel.Healthy;

    /// <summary>Since when the cluster has that health.</summary>
    public DateTimeOffset LevelSince { get; init; }

    /// <summary>When it last stopped being down or unknown.</summary>
    public DateTimeOffset OutageEndedAt { get; init; }

    /// <summary>When the last reported incident began.</summary>
    public DateTimeOffset IncidentSince { get; init; }

    /// <summary>Present and recent causes.</summary>
    public IReadOnlyList<AlarmCause> Causes { get; init; } = [];

    /// <summary>The times of the last messages, oldest first.</summary>
    public IReadOnlyList<DateTimeOffset> Messages { get; init; } = [];

    /// <summary>When expiring certificates were last reported.</summary>
    public DateTimeOffset CertificatesReportedAt { get; init; }
}
