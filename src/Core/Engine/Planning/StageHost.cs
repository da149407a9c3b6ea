using ClusterPanel.Core.Clusters;

namespace ClusterPanel.Core.Engine;

/// <summary>The work of a stage on one host.</summary>
/// <param name="Commands">The commands for the host, in their usual order.</param>
public sealed record StageHost(ClusterMember Member, IReadOnlyList<PlannedCommand> Commands);
