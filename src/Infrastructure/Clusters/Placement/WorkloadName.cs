namespace ClusterPanel.Infrastructure.Clusters;

internal sealed record WorkloadName(string Kind, string Namespace, string Name)
{
    /// <summary>Null for a static pod and for that of a DaemonSet, which serve only their node.</summary>
    public static WorkloadName? Of(PlacementPod.PodMetadata pod, KeptNames names)
    {
        var hash = $"-{pod.Labels?.GetValueOrDefault("pod-template-hash")}";
        return pod.OwnerReferences?.FirstOrDefault(o => o.Controller == true) switch
        {
            _ when pod.Annotations?.Mirror is not null => null,
            { Kind: "DaemonSet" } => null,
            // During a rollout, a Deployment has pods of several ReplicaSets.
            { Kind: "ReplicaSet", Name: { } set } when set.EndsWith(hash, StringComparison.Ordinal) => Named(
                "Deployment",
                set[..^hash.Length]
            ),
            { } owner => Named(owner.Kind, owner.Name),
            null => Named("Pod", pod.Name),
        };

        WorkloadName Named(string? kind, string? name) => new(names.Keep(kind), names.Keep(pod.Namespace), names.Keep(name));
    }
}
