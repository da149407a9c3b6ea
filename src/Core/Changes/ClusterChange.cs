using ClusterPanel.Core.Engine;

namespace ClusterPanel.Core.Changes;

/// <summary>A request to change an existing cluster.</summary>
/// <param name="ClusterId">ID of the cluster.</param>
public abstract record ClusterChange(Guid ClusterId)
{
    /// <summary>Warnings of the preflight checks that the user has accepted. The deployment keeps them.</summary>
    public IReadOnlyList<Message> AcceptedWarnings { get; init; } = [];

    /// <summary>Names of the findings whose risk, and of the edits by hand whose loss, the user has accepted.</summary>
    public IReadOnlyList<string> Accepted { get; init; } = [];

    /// <summary>What the deployment waits for before it starts, or null to start at once. The plan does not depend on it.</summary>
    public DeploymentStart? Start { get; init; }

    /// <summary>The planner of this kind of change.</summary>
    internal abstract ChangePlanner NewPlanner(PlannerServices services);
}
