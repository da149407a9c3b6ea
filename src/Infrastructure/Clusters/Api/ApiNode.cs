namespace ClusterPanel.Infrastructure.Clusters;

internal sealed record ApiNode(ApiMetadata? Metadata, ApiNode.NodeSpec? Spec, ApiNode.NodeStatus? Status)
{
    internal sealed record NodeSpec(bool? Unschedulable, IReadOnlyList<Taint>? Taints);

    internal sealed record Taint(string? Key, string? Value, string? Effect);

    internal sealed record NodeStatus(IReadOnlyList<ApiCondition>? Conditions, IReadOnlyList<NodeAddress>? Addresses, Info? NodeInfo);

    internal sealed record NodeAddress(string? Type, string? Address);

    internal sealed record Info(string? KubeletVersion, string? ContainerRuntimeVersion);
}
