using ClusterPanel.Core.Access;
using ClusterPanel.Core.Clusters;

namespace ClusterPanel.Core.Monitoring;

/// <summary>Reads on demand how full the nodes are, and what the loss of one would cost. Changes and stores nothing.</summary>
public sealed class WhatIfService(IAccess access, IClusterApi api, HostsHealthService health)
{
    /// <summary>Where the pods and volumes are, and what each Node has left for more.</summary>
    /// <exception cref="Hosts.HostException">The cluster's API does not list them.</exception>
    public async Task<PodPlacement> ReadPlacementAsync(Cluster cluster, CancellationToken cancellationToken)
    {
        await access.RequireAsync(Role.Viewer, cancellationToken);
        return await api.ReadPlacementAsync(cluster, cancellationToken);
    }

    /// <summary>What the loss of a node would cost. What cannot be read is unknown.</summary>
    public async Task<WhatIfReport> ReadLossAsync(Cluster cluster, ClusterMember node, CancellationToken cancellationToken)
    {
        await access.RequireAsync(Role.Viewer, cancellationToken);
        var placement = api.ReadPlacementAsync(cluster, cancellationToken);
        return await new WhatIfReader(health).ReadAsync(cluster, Absence.LossOf(node), placement, cancellationToken);
    }
}
