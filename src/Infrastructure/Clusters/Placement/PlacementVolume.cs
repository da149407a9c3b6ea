namespace ClusterPanel.Infrastructure.Clusters;

/// <summary>A PersistentVolume.</summary>
internal sealed record PlacementVolume(ApiMetadata? Metadata, PlacementVolume.VolumeSpec? Spec, PlacementVolume.VolumeStatus? Status)
{
    internal sealed record VolumeSpec(ApiMetadata? ClaimRef, Folder? Local, Folder? HostPath, Affinity? NodeAffinity);

    internal sealed record Folder(string? Path);

    internal sealed record Affinity(Selector? Required);

    internal sealed record Selector(IReadOnlyList<Term>? NodeSelectorTerms);

    internal sealed record Term(IReadOnlyList<Requirement>? MatchExpressions, IReadOnlyList<Requirement>? MatchFields);

    internal sealed record Requirement(string? Key, string? Operator, IReadOnlyList<string>? Values);

    internal sealed record VolumeStatus(string? Phase);
}
