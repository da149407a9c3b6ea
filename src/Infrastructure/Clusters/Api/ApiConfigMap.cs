namespace ClusterPanel.Infrastructure.Clusters;

internal sealed record ApiConfigMap(IReadOnlyDictionary<string, string?>? Data);
