namespace ClusterPanel.Core.Notifications;

/// <summary>What notifications are about. Databases and receivers contain these names, so they never change.</summary>
public static class EventTypes
{
    /// <summary>A cluster is no longer healthy, or its trouble has changed.</summary>
    public const string HealthChanged = "health.changed";

    /// <summary>A cluster is healthy again.</summary>
    public const string HealthRecovered = "health.recovered";

    /// <summary>A deployment failed or was interrupted.</summary>
    public const string DeploymentFailed = "deployment.failed";

    /// <summary>A deployment succeeded.</summary>
    public const string DeploymentSucceeded = "deployment.succeeded";

    /// <summary>A deployment waits for another user.</summary>
    public const string AwaitingApproval = "deployment.awaiting_approval";

    /// <summary>Certificates expire soon.</summary>
    public const string CertificatesExpiring = "certificates.expiring";

    /// <summary>The scheduled backup of the panel itself has failed. Those of a cluster count for its health.</summary>
    public const string PanelBackupFailed = "panel.backup_failed";

    /// <summary>A user tests a channel.</summary>
    public const string Test = "test";

    /// <summary>The events that a channel can choose.</summary>
    public static IReadOnlyList<string> All { get; } =
    [HealthChanged, HealthRecovered, DeploymentFailed, DeploymentSucceeded, AwaitingApproval, CertificatesExpiring, PanelBackupFailed];

    /// <summary>What pages call one of <see cref="All"/>.</summary>
    public static Message Title(string type) => NotificationMessages.Event(type);
}
