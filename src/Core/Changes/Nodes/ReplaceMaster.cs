using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Changes;

/// <summary>Replaces a master with a new host.</summary>
/// <param name="ClusterId">ID of the cluster.</param>
/// <param name="HostId">ID of the old master's host.</param>
/// <param name="NewHostId">ID of the new host. The same ID if the host was reinstalled.</param>
/// <param name="PoweredOff">True if the old master is powered off. It is then listed as not cleaned.</param>
/// <param name="Drain">How the old master is drained if it responds.</param>
public sealed record ReplaceMaster(Guid ClusterId, Guid HostId, Guid NewHostId, bool PoweredOff, DrainOptions Drain)
    : ClusterChange(ClusterId)
{
    /// <summary>The new host's address that other nodes use, if the user has chosen it.</summary>
    public string? Address { get; init; }

    internal override ChangePlanner NewPlanner(PlannerServices services) => new ReplaceMasterPlanner(services);
}
