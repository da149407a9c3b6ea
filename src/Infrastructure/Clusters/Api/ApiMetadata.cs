namespace ClusterPanel.Infrastructure.Clusters;

internal sealed record ApiMetadata(string? Name, string? Namespace, IReadOnlyDictionary<string, string?>? Labels);
