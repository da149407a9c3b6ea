using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Monitoring;

namespace ClusterPanel.Core.Notifications;

/// <summary>What the panel reports, in any channel's format.</summary>
/// <param name="Type">One of <see cref="EventTypes"/>.</param>
/// <param name="At">When it happened.</param>
/// <param name="Lines">The details. They can quote hosts.</param>
public sealed record Notification(string Type, DateTimeOffset At, Message Title, IReadOnlyList<Message> Lines)
{
    /// <summary>The cluster, or null if this is about the panel.</summary>
    public Guid? ClusterId { get; init; }

    /// <summary>The cluster's name.</summary>
    public string? Cluster { get; init; }

    /// <summary>The cluster's health, or null if this is about a deployment.</summary>
    public HealthLevel? Health { get; init; }

    /// <summary>The deployment, or null.</summary>
    public Guid? DeploymentId { get; init; }

    /// <summary>Reports how a deployment ended. Null if it only waits or a user stopped it, and for backups: see the health.</summary>
    public static Notification? AboutEnd(Deployment deployment) =>
        deployment.Status switch
        {
            _ when deployment.Kind == DeploymentKind.BackUp || deployment.IsDailyTest => null,
            DeploymentStatus.Succeeded => Of(deployment, EventTypes.DeploymentSucceeded),
            DeploymentStatus.Failed or DeploymentStatus.Interrupted => Of(deployment, EventTypes.DeploymentFailed),
            _ => null,
        };

    /// <summary>Reports why the panel's own backup has failed.</summary>
    public static Notification AboutPanelBackup(Message reason, DateTimeOffset at) =>
        new(EventTypes.PanelBackupFailed, at, EventTypes.Title(EventTypes.PanelBackupFailed), [reason]);

    /// <summary>Reports an event of a deployment.</summary>
    public static Notification Of(Deployment deployment, string type) =>
        new(
            type,
            deployment.EndedAt ?? deployment.CreatedAt,
            NotificationMessages.DeploymentTitle(type, deployment),
            [.. new[] { deployment.Reason, NotificationMessages.StartedBy(deployment.CreatedBy) }.OfType<Message>()]
        )
        {
            ClusterId = deployment.ClusterId,
            Cluster = deployment.ClusterName,
            DeploymentId = deployment.Id,
        };
}
