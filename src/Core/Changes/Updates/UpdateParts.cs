namespace ClusterPanel.Core.Changes;

/// <summary>Updates containerd, runc, the CNI plugins and the add-ons from a package of the cluster's own version of Kubernetes.</summary>
/// <param name="ClusterId">ID of the cluster.</param>
/// <param name="PackageId">ID of the package, or null for the cluster's.</param>
/// <param name="WorkersAtOnce">As in <see cref="UpgradeCluster"/>.</param>
/// <param name="DrainMinutes">As in <see cref="UpgradeCluster"/>.</param>
/// <param name="MaxUnavailable">As in <see cref="UpgradeCluster"/>.</param>
/// <param name="AllowDowngrade">True if the package's parts also replace newer ones.</param>
public sealed record UpdateParts(
    Guid ClusterId,
    Guid? PackageId,
    int WorkersAtOnce = 1,
    int? DrainMinutes = null,
    int? MaxUnavailable = null,
    bool AllowDowngrade = false
) : ClusterChange(ClusterId)
{
    internal override ChangePlanner NewPlanner(PlannerServices services) => new UpdatePartsPlanner(services);
}
