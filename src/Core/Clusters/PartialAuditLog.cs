namespace ClusterPanel.Core.Clusters;

/// <summary>The fields of an <see cref="AuditLog"/> that a user has given. The log is on unless it is switched off here.</summary>
public sealed record PartialAuditLog(bool? Enabled, string? Policy, int? MaxAgeDays, int? MaxBackups, int? MaxSizeMiB);
