using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Clusters;

namespace ClusterPanel.Web.Api.Changes;

/// <summary>Add-ons to install or update.</summary>
/// <param name="PlanHash">hash from the dry run. Required unless dryRun=true.</param>
/// <param name="AddOns">Names from the package's addOns.</param>
/// <param name="PackageId">ID of a package of the cluster's version, which becomes the cluster's. Default: the current one.</param>
/// <param name="Overwrite">True to overwrite the changes of others that the previous attempt has named.</param>
/// <param name="Accept">Names of the risks that you accept, also in the dry run.</param>
internal sealed record ChosenAddOns(
    string? PlanHash,
    IReadOnlyList<string>? AddOns,
    Guid? PackageId,
    bool? Overwrite,
    IReadOnlyList<string>? Accept
) : IChangeBody;

internal sealed class ApplyAddOnsApi() : ChangeApi<ChosenAddOns>("/add-ons", "Apply add-ons of a package, and wait until they run")
{
    protected override ClusterChange Change(Cluster cluster, ChosenAddOns body) =>
        new ApplyAddOns(cluster.Id, body.AddOns ?? [], body.PackageId, body.Overwrite == true) { Accepted = body.Accept ?? [] };
}
