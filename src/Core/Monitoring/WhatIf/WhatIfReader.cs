using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Monitoring;

/// <summary>Reads etcd from the masters and the pods from the API. A source that fails only makes its own findings unknown.</summary>
internal sealed class WhatIfReader(HostsHealthService health)
{
    public async Task<WhatIfReport> ReadAsync(
        Cluster cluster,
        Absence absence,
        Task<PodPlacement> placement,
        CancellationToken cancellationToken
    )
    {
        var quorum = ReadQuorumAsync(cluster.Spec, absence, cancellationToken);
        var (dns, workloads, volumes) = await ReadPodsAsync(absence, placement);
        return new(WhatIfJudge.Premise(absence), await quorum, dns, workloads, volumes);
    }

    private static async Task<(WhatIfFinding Dns, WhatIfFinding Workloads, WhatIfFinding Volumes)> ReadPodsAsync(
        Absence absence,
        Task<PodPlacement> placement
    )
    {
        try
        {
            var found = await placement;
            return (WhatIfJudge.Dns(absence, found.DnsNodes), WhatIfJudge.Workloads(absence, found), WhatIfJudge.Volumes(absence, found));
        }
        catch (HostException e)
        {
            return (
                Unknown(WhatIfMessages.DnsUnknown(e.Reason)),
                Unknown(WhatIfMessages.WorkloadsUnknown),
                Unknown(WhatIfMessages.VolumesUnknown)
            );
        }
    }

    private async Task<WhatIfFinding> ReadQuorumAsync(ClusterSpec spec, Absence absence, CancellationToken cancellationToken)
    {
        if (absence is { Stopped: [], Removed: [] })
        {
            return new(WhatIfOutcome.Survives, WhatIfMessages.QuorumUnaffected);
        }

        try
        {
            return WhatIfJudge.Quorum(absence, spec, await health.ReadEtcdAsync(spec, cancellationToken));
        }
        catch (ConflictException)
        {
            // The exception's text refuses a change, but nothing is refused here.
            return Unknown(WhatIfMessages.QuorumUnknown);
        }
    }

    private static WhatIfFinding Unknown(Message text) => new(WhatIfOutcome.Unknown, text);
}
