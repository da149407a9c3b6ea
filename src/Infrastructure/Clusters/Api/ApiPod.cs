namespace ClusterPanel.Infrastructure.Clusters;

internal sealed record ApiPod(ApiPod.PodSpec? Spec, ApiPod.PodStatus? Status)
{
    internal sealed record PodSpec(string? NodeName, IReadOnlyList<Volume>? Volumes);

    internal sealed record Volume(HostPath? HostPath);

    internal sealed record HostPath(string? Path);

    internal sealed record PodStatus(IReadOnlyList<ApiCondition>? Conditions);
}
