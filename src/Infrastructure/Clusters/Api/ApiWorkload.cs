namespace ClusterPanel.Infrastructure.Clusters;

/// <summary>A Deployment or a DaemonSet.</summary>
internal sealed record ApiWorkload(ApiMetadata? Metadata, ApiWorkload.WorkloadSpec? Spec, ApiWorkload.WorkloadStatus? Status)
{
    internal sealed record WorkloadSpec(int? Replicas, LabelSelector? Selector, ApiPod? Template);

    internal sealed record LabelSelector(IReadOnlyDictionary<string, string?>? MatchLabels);

    internal sealed record WorkloadStatus(int? ReadyReplicas, int? DesiredNumberScheduled, int? NumberReady);
}
