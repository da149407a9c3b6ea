namespace ClusterPanel.Core.Changes;

/// <summary>
/// Upgrades a cluster to a newer patch or the next minor version of Kubernetes, or over several minor versions. It is one deployment: each
/// hop is verified before the next one starts.
/// </summary>
/// <param name="ClusterId">ID of the cluster.</param>
/// <param name="PackageIds">IDs of the packages, one for each hop, in order.</param>
/// <param name="WorkersAtOnce">How many workers are drained and upgraded at once. Masters are always upgraded one at a time.</param>
/// <param name="DrainMinutes">How long a drain waits for PodDisruptionBudgets and slow pods. Null for the default.</param>
/// <param name="MaxUnavailable">How many nodes can be unavailable in total, as in <see cref="MaintainNodes"/>.</param>
/// <param name="AllowCgroupV1">
/// True if nodes can have cgroup v1 although the new version does not start with it by default. The cluster keeps this setting.
/// </param>
public sealed record UpgradeCluster(
    Guid ClusterId,
    IReadOnlyList<Guid> PackageIds,
    int WorkersAtOnce = 1,
    int? DrainMinutes = null,
    int? MaxUnavailable = null,
    bool AllowCgroupV1 = false
) : ClusterChange(ClusterId)
{
    /// <summary>The most workers that can be upgraded together.</summary>
    public const int MaxWorkersAtOnce = 50;

    /// <summary>True if the last package also updates the runtime and the add-ons, as in <see cref="UpdateParts"/>.</summary>
    public bool UpdatesParts { get; init; }

    /// <summary>True if its parts then also replace newer ones.</summary>
    public bool AllowDowngrade { get; init; }

    internal override ChangePlanner NewPlanner(PlannerServices services) => new UpgradeClusterPlanner(services);
}
