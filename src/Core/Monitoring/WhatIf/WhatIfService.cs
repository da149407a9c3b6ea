using ClusterPanel.Core.Access;
using ClusterPanel.Core.Clusters;

namespace ClusterPanel.Core.Monitoring;

/// <summary>Reads on demand how full the nodes are, and what the loss of one would cost. Changes and stores nothing.</summary>
public sealed class WhatIfService(IAccess access, IClusterApi api, HostsHealthService health)
{
    /// <summary>The requested and the allocatable CPU and memory of each Node.</summary>
    /// <exception cref="Hosts.HostException">The cluster's API does not list them.</exception>
    public async Task<IReadOnlyList<NodeRequests>> ReadRequestsAsync(Cluster cluster, CancellationToken cancellationToken)
    {
        await access.RequireAsync(Role.Viewer, cancellationToken);
        return (await api.ReadPlacementAsync(cluster, cancellationToken)).Requests;
    }

    /// <summary>What the loss of a node would cost. What cannot be read is unknown.</summary>
    public async Task<WhatIfReport> ReadLossAsync(Cluster cluster, ClusterMember node, CancellationToken cancellationToken)
    {
        await access.RequireAsync(Role.Viewer, cancellationToken);
        var placement = api.ReadPlacementAsync(cluster, cancellationToken);
        return await new WhatIfReader(health).ReadAsync(cluster, Absence.LossOf(node), placement, cancellationToken);
    }
}
