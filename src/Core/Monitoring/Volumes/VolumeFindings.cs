using ClusterPanel.Core.Clusters;

namespace ClusterPanel.Core.Monitoring;

/// <summary>Findings about claims whose node has left the cluster.</summary>
internal static class VolumeFindings
{
    private const int MaxNodes = 10;
    private const int MaxClaims = 3;

    /// <summary>One finding for each such node. A member without its Node has a finding of its own, or is being rebuilt.</summary>
    public static IEnumerable<HealthFinding> Of(ClusterSpec spec, ClusterView view) =>
        view
            .StrandedVolumes.GroupBy(v => v.Node)
            .ExceptBy(spec.Members.Select(m => m.NodeName), same => same.Key)
            .Take(MaxNodes)
            .Select(same => new HealthFinding(
                $"volumes/{same.Key}",
                HealthLevel.Degraded,
                VolumeMessages.NodeHasLeft(same.Key, Name([.. same]))
            ));

    private static Message Name(List<NodeVolume> volumes)
    {
        var first = Message.Join(", ", volumes.Take(MaxClaims).Select(VolumeMessages.Claim));
        return volumes.Count > MaxClaims ? WhatIfMessages.AndMore(first, volumes.Count - MaxClaims) : first;
    }
}
