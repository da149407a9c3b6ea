using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Changes;

/// <summary>Lets a node leave, cleans its host, and joins it again.</summary>
/// <param name="ClusterId">ID of the cluster.</param>
/// <param name="HostId">ID of the node's host.</param>
/// <param name="Drain">How the node is drained if it is Ready.</param>
public sealed record RebuildNode(Guid ClusterId, Guid HostId, DrainOptions Drain) : ClusterChange(ClusterId)
{
    /// <summary>For a host that has lost the node's address: the new one. Null for the one that the panel connects to.</summary>
    public string? Address { get; init; }

    internal override ChangePlanner NewPlanner(PlannerServices services) => new RebuildNodePlanner(services);
}
