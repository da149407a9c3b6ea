namespace ClusterPanel.Core.Changes;

/// <summary>Loads uploaded images into all nodes, or removes them.</summary>
/// <param name="ClusterId">ID of the cluster.</param>
/// <param name="Add">Names of uploaded images. The newest upload of a name counts.</param>
/// <param name="Remove">Names of images that the cluster has.</param>
public sealed record ChangeImages(Guid ClusterId, IReadOnlyList<string> Add, IReadOnlyList<string> Remove) : ClusterChange(ClusterId)
{
    internal override ChangePlanner NewPlanner(PlannerServices services) => new ChangeImagesPlanner(services);
}
