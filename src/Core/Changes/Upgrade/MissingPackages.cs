using ClusterPanel.Core.Builds;

namespace ClusterPanel.Core.Changes;

/// <summary>What has to be built before a cluster can be upgraded to a minor version.</summary>
/// <param name="Target">The minor version, such as 1.36.</param>
/// <param name="Orders">One for each minor version on the way that has no package. If all have one, the target's.</param>
public sealed record MissingPackages(string Target, IReadOnlyList<BuildOrder> Orders);
