namespace ClusterPanel.Infrastructure.Clusters;

/// <summary>A list of the API. Its objects have only the fields that the panel reads, and any of them can be missing.</summary>
internal sealed record ApiList<T>(IReadOnlyList<T>? Items);
