namespace ClusterPanel.Infrastructure.Clusters;

internal sealed record PlacementNode(ApiMetadata? Metadata, PlacementNode.NodeStatus? Status)
{
    internal sealed record NodeStatus(Quantities? Allocatable, Quantities? Capacity, IReadOnlyList<ApiCondition>? Conditions);
}
