namespace ClusterPanel.Core.Changes;

/// <summary>Installs or updates add-ons.</summary>
/// <param name="ClusterId">ID of the cluster.</param>
/// <param name="Names">Names of add-ons of the package.</param>
/// <param name="PackageId">ID of a package of the cluster's version, which becomes the cluster's. Null selects the current one.</param>
/// <param name="Overwrite">True to overwrite the changes of others that the previous attempt has named.</param>
public sealed record ApplyAddOns(Guid ClusterId, IReadOnlyList<string> Names, Guid? PackageId = null, bool Overwrite = false)
    : ClusterChange(ClusterId)
{
    internal override ChangePlanner NewPlanner(PlannerServices services) =>
        new ApplyAddOnsPlanner(services.Running, services.Joining, services.Members);
}
