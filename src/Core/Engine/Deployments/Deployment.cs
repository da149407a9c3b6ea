using ClusterPanel.Core.Clusters;

namespace ClusterPanel.Core.Engine;

/// <summary>A run of a plan against a cluster. Its state is in the database, so no browser or process needs to stay open.</summary>
public sealed class Deployment
{
    /// <summary>ID of the deployment.</summary>
    public Guid Id { get; init; } = Guid.NewGuid();

    /// <summary>ID of the cluster.</summary>
    public required Guid ClusterId { get; init; }

    /// <summary>Name of the cluster when the deployment was created.</summary>
    public required string ClusterName { get; init; }

    /// <summary>The kind of change.</summary>
    public required DeploymentKind Kind { get; init; }

    /// <summary>The current status.</summary>
    public DeploymentStatus Status { get; set; }

    /// <summary>Name of the user who started the deployment.</summary>
    public required string CreatedBy { get; init; }

    /// <summary>When the user started the deployment, or when it had waited until its maintenance window.</summary>
    public DateTimeOffset CreatedAt { get; init; }

    /// <summary>When a panel process started to work on it, or null.</summary>
    public DateTimeOffset? StartedAt { get; set; }

    /// <summary>When the deployment ended, or null.</summary>
    public DateTimeOffset? EndedAt { get; set; }

    /// <summary>Why the deployment failed, was stopped or was interrupted, or what it waits for, as a sentence. Otherwise null.</summary>
    public Message? Reason { get; set; }

    /// <summary>A new deployment that waits for a panel process.</summary>
    /// <param name="cluster">The cluster to change.</param>
    /// <param name="kind">The kind of change.</param>
    /// <param name="createdBy">Name of the user who started the deployment.</param>
    /// <param name="createdAt">The current time.</param>
    /// <param name="id">Its ID, or null for a new one.</param>
    public static Deployment Queued(Cluster cluster, DeploymentKind kind, string createdBy, DateTimeOffset createdAt, Guid? id = null) =>
        new()
        {
            Id = id ?? Guid.NewGuid(),
            ClusterId = cluster.Id,
            ClusterName = cluster.Name,
            Kind = kind,
            Status = DeploymentStatus.Queued,
            CreatedBy = createdBy,
            CreatedAt = createdAt,
        };

    /// <summary>
    /// The deployment that determines a cluster's state: the one that is in the way, or else the newest that supersedes those before it.
    /// </summary>
    /// <param name="deployments">Deployments of the cluster, newest first.</param>
    public static Deployment? Current(IReadOnlyList<Deployment> deployments) =>
        deployments.FirstOrDefault(d => d.IsInTheWay) ?? deployments.FirstOrDefault(d => d.Kind.SupersedesStopped());

    /// <summary>A message that refuses other changes of the cluster until this deployment ends.</summary>
    public Message InTheWay => EngineMessages.DeploymentUnfinished(this);

    /// <summary>True if the deployment is neither queued nor running, so that the cluster can have another one.</summary>
    public bool IsFinished => Status is not (DeploymentStatus.Queued or DeploymentStatus.Running);

    /// <summary>True for a backup that no user has asked for.</summary>
    public bool IsAutomaticBackup => Kind == DeploymentKind.BackUp && CreatedBy == Access.Actor.Panel.Name;

    /// <summary>True for a test of the cluster that no user has asked for.</summary>
    public bool IsDailyTest => Kind == DeploymentKind.TestCluster && CreatedBy == Access.Actor.Panel.Name;

    /// <summary>True for what the panel does by a schedule.</summary>
    public bool IsRoutine => IsAutomaticBackup || IsDailyTest;

    /// <summary>True if other changes of the cluster are refused. A routine one only delays their start.</summary>
    public bool IsInTheWay => !IsFinished && !IsRoutine;

    /// <summary>True if the deployment does not continue by itself.</summary>
    public bool HasEnded => IsFinished && Status != DeploymentStatus.Waiting;

    /// <summary>True if the deployment can be resumed. A test has removed its pods, and can only start anew.</summary>
    public bool CanRetry =>
        Status is DeploymentStatus.Failed or DeploymentStatus.Canceled or DeploymentStatus.Interrupted
        && Kind != DeploymentKind.TestCluster;

    /// <summary>True if it has stopped with work that another deployment would give up. A user's repair leaves none.</summary>
    public bool IsHalfway => CanRetry && (Kind != DeploymentKind.RepairNodes || CreatedBy == Access.Actor.Panel.Name);
}
