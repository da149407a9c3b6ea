namespace ClusterPanel.Infrastructure.Clusters;

internal sealed record ApiCondition(string? Type, string? Status, DateTimeOffset? LastTransitionTime, string? Message = null);
