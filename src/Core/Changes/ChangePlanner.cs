using ClusterPanel.Core.Access;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;

namespace ClusterPanel.Core.Changes;

/// <summary>Plans one kind of change of an existing cluster. Its request creates it (<see cref="ClusterChange.NewPlanner"/>).</summary>
internal abstract class ChangePlanner
{
    public abstract DeploymentKind Kind { get; }

    /// <summary>Name of the action in the audit log.</summary>
    public abstract string Action { get; }

    /// <summary>The role that plans and starts the change.</summary>
    public virtual Role NeededRole(ClusterChange change) => Kind.NeededRole();

    /// <summary>The action for which the user must enter the password again, or null if this is not necessary.</summary>
    public virtual Message? Confirms => null;

    /// <summary>Like <see cref="Confirms"/>, for planners that need the password only for some changes.</summary>
    public virtual Message? WhatToConfirm(ClusterChange change) => Confirms;

    /// <summary>The user's command for hosts, without secrets, for the audit log. Null if the change has none.</summary>
    public virtual string? AuditedCommand(ClusterChange change) => null;

    /// <summary>Checks a request against the stored record, so that an invalid one is refused before the nodes are asked.</summary>
    /// <exception cref="InvalidInputException">A field is invalid.</exception>
    /// <exception cref="ConflictException">The state of the cluster does not allow the change.</exception>
    public abstract Task ValidateAsync(Cluster cluster, ClusterChange change, CancellationToken cancellationToken);

    /// <summary>Computes the plan of a validated request without changing anything.</summary>
    /// <param name="cluster">The cluster with the spec of <paramref name="record"/>.</param>
    /// <exception cref="InvalidInputException">A field does not suit what the nodes have.</exception>
    /// <exception cref="ConflictException">The state of the cluster does not allow the change.</exception>
    public abstract Task<Plan> PlanAsync(Cluster cluster, ClusterChange change, CaughtUpRecord record, CancellationToken cancellationToken);
}
