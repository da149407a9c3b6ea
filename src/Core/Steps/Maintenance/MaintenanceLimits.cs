namespace ClusterPanel.Core.Steps;

/// <summary>The conditions under which the maintenance of a node can start.</summary>
/// <param name="MaxUnavailable">
/// How many nodes can be unavailable at once: cordoned or not Ready. Null for no limit, because etcd's quorum limits the masters.
/// </param>
/// <param name="Cordons">True if the node gets no new pods during the maintenance.</param>
/// <param name="Uncordons">True if a later stage uncordons the node. False if it stays cordoned until a user uncordons it.</param>
public sealed record MaintenanceLimits(int? MaxUnavailable = 1, bool Cordons = true, bool Uncordons = true)
{
    /// <summary>The annotation of a node that the panel has cordoned for a maintenance or an upgrade, and will uncordon.</summary>
    public const string CordonMark = "clusterpanel-cordoned";

    /// <summary>Names of nodes that stay cordoned after the deployment. They do not count, because no wait for them would end.</summary>
    public IReadOnlyList<string> StayCordoned { get; init; } = [];
}
