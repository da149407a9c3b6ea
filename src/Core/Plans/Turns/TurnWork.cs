using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Plans;

/// <summary>What a plan does in a node's turn. <see cref="NodeTurns"/> adds how the node leaves service and returns.</summary>
internal sealed record TurnWork
{
    /// <summary>Adds the stages that run while the node still serves.</summary>
    public Action<Turn>? Prepare { get; init; }

    /// <summary>When the node may leave, and whether it is cordoned. Null for neither check nor cordon.</summary>
    public required MaintenanceLimits? Limits { get; init; }

    /// <summary>How the node is drained, or null to leave its pods where they are.</summary>
    public DrainOptions? Drain { get; init; }

    /// <summary>Adds the stages that run while the node is out of service.</summary>
    public required Action<Turn> Change { get; init; }

    /// <summary>True if the node stays cordoned after the plan. Nothing restarts, so a master keeps serving the API.</summary>
    public bool OnlyDrains { get; init; }

    /// <summary>False if the node is not cordoned, or if a step of <see cref="Change"/> uncordons it.</summary>
    public bool Uncordons { get; init; } = true;

    /// <summary>
    /// True if the deployment can wait for its maintenance window before the turn. Without pauses, the plan itself must list all masters
    /// after the last master's turn.
    /// </summary>
    public bool MayPause { get; init; }
}
