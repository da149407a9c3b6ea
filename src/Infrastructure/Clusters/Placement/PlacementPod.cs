using System.Text.Json.Serialization;
using ClusterPanel.Core.Upgrades;

namespace ClusterPanel.Infrastructure.Clusters;

/// <summary>A pod. Its environment, commands and other annotations can contain secrets, so they have no field here.</summary>
internal sealed record PlacementPod(PlacementPod.PodMetadata? Metadata, PlacementPod.PodSpec? Spec, PlacementPod.PodStatus? Status)
{
    internal sealed record PodMetadata(
        string? Name,
        string? Namespace,
        IReadOnlyDictionary<string, string?>? Labels,
        IReadOnlyList<Owner>? OwnerReferences,
        string? DeletionTimestamp,
        Marks? Annotations
    );

    internal sealed record Marks(
        [property: JsonPropertyName("kubernetes.io/config.mirror")] string? Mirror,
        [property: JsonPropertyName(EmptyDirs.SafeToEvict)] string? SafeToEvict
    );

    internal sealed record Owner(string? Kind, string? Name, bool? Controller);

    internal sealed record PodSpec(
        string? NodeName,
        IReadOnlyList<Container>? Containers,
        IReadOnlyList<Container>? InitContainers,
        Requirements? Resources,
        Quantities? Overhead,
        IReadOnlyList<Volume>? Volumes
    );

    internal sealed record Container(string? Name, Requirements? Resources, string? RestartPolicy, IReadOnlyList<Mount>? VolumeMounts);

    internal sealed record Requirements(Quantities? Requests);

    internal sealed record Mount(string? Name, bool? ReadOnly);

    internal sealed record Volume(string? Name, Claim? PersistentVolumeClaim, Claim? Ephemeral, HostPath? HostPath, EmptyDir? EmptyDir);

    internal sealed record EmptyDir;

    internal sealed record Claim(string? ClaimName);

    internal sealed record HostPath(string? Path, string? Type);

    internal sealed record PodStatus(
        string? Phase,
        IReadOnlyList<Condition>? Conditions,
        IReadOnlyList<ContainerStatus>? ContainerStatuses,
        IReadOnlyList<ContainerStatus>? InitContainerStatuses
    );

    internal sealed record Condition(string? Type, string? Status, string? Reason);

    internal sealed record ContainerStatus(string? Name, Requirements? Resources, Quantities? AllocatedResources);
}
