using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Clusters;

namespace ClusterPanel.Web.Api.Changes;

/// <summary>Images to load into all nodes, or to remove from them.</summary>
/// <param name="PlanHash">hash from the dry run. Required unless dryRun=true.</param>
/// <param name="Add">Names from GET /images. The newest upload of a name counts.</param>
/// <param name="Remove">Names of images that the cluster has.</param>
/// <param name="Accept">Names of the risks that you accept, also in the dry run.</param>
internal sealed record ChosenImages(
    string? PlanHash,
    IReadOnlyList<string>? Add,
    IReadOnlyList<string>? Remove,
    IReadOnlyList<string>? Accept
) : IChangeBody;

internal sealed class ChangeImagesApi() : ChangeApi<ChosenImages>("/images", "Load uploaded images into all nodes, or remove them")
{
    protected override ClusterChange Change(Cluster cluster, ChosenImages body) =>
        new ChangeImages(cluster.Id, body.Add ?? [], body.Remove ?? []) { Accepted = body.Accept ?? [] };
}
