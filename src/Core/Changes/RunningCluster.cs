using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Etcd;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.Core.Networking;

namespace ClusterPanel.Core.Changes;

/// <summary>Reads the current state of a cluster as the input of a plan.</summary>
internal sealed class RunningCluster(IClusterApi api, HostsHealthService health)
{
    /// <summary>The current spec. The stored version can be outdated after a manual upgrade.</summary>
    /// <exception cref="ConflictException">The cluster is not ready, was adopted or cannot be read.</exception>
    public async Task<ClusterSpec> ReadSpecAsync(Cluster cluster, CancellationToken cancellationToken)
    {
        cluster.ThrowUnlessReady();
        cluster.ThrowIfAdopted();
        var running = await ReadConfigurationAsync(cluster, cancellationToken);
        if (running.ControlPlaneEndpoint != cluster.Spec.ControlPlaneEndpoint)
        {
            throw new ConflictException(ChangesMessages.ClusterRecreated(cluster, running.ControlPlaneEndpoint));
        }

        var takenOver = cluster.Spec.TakenOver is { } taken ? taken with { KubeadmLacksPodSubnet = running.PodSubnet.Length == 0 } : null;
        var pods = takenOver is { KubeadmLacksPodSubnet: true } ? cluster.Spec.PodSubnet : running.PodSubnet;

        // Commands for every host contain these values.
        if (
            !Ipv4Networks.TryParse(pods, out _)
            || !Ipv4Networks.TryParse(running.ServiceSubnet, out _)
            || !DnsName.IsDomain(running.DnsDomain)
        )
        {
            throw new ConflictException(ChangesMessages.ClusterNetworkInvalid(cluster));
        }

        return cluster.Spec with
        {
            Version = running.Version,
            TakenOver = takenOver,
            PodSubnet = pods,
            ServiceSubnet = running.ServiceSubnet,
            DnsDomain = running.DnsDomain,
        };
    }

    /// <summary>
    /// The current spec of any cluster. Of an adopted one, only the version is read: it can lack an endpoint and a Pod CIDR.
    /// </summary>
    public async Task<ClusterSpec> ReadAnySpecAsync(Cluster cluster, CancellationToken cancellationToken) =>
        cluster.Spec.Adopted is null
            ? await ReadSpecAsync(cluster, cancellationToken)
            : cluster.Spec with
            {
                Version = (await ReadConfigurationAsync(cluster, cancellationToken)).Version,
            };

    /// <summary>What kubeadm's ConfigMap says.</summary>
    public Task<RunningConfiguration> ReadConfigurationAsync(Cluster cluster, CancellationToken cancellationToken) =>
        ReadAsync(cluster, () => api.ReadConfigurationAsync(cluster, cancellationToken), cancellationToken);

    /// <summary>The current nodes.</summary>
    /// <exception cref="ConflictException">The cluster cannot be read.</exception>
    public Task<ClusterState> ReadStateAsync(Cluster cluster, CancellationToken cancellationToken) =>
        ReadAsync(cluster, () => api.ReadAsync(cluster, cancellationToken), cancellationToken);

    /// <summary>The current nodes, or null if the cluster's API does not respond.</summary>
    public async Task<ClusterState?> FindStateAsync(Cluster cluster, CancellationToken cancellationToken)
    {
        try
        {
            return await api.ReadAsync(cluster, cancellationToken);
        }
        catch (HostException)
        {
            return null;
        }
    }

    /// <summary>
    /// Refuses changes of members during a manual upgrade, because kubeadm writes the new version before all masters have it.
    /// </summary>
    public static void ThrowIfUpgrading(Cluster cluster, ClusterSpec spec, IEnumerable<ClusterMember> changed, ClusterState state)
    {
        var masters = spec.ControlPlane.Except(changed).Select(m => m.NodeName).ToHashSet();
        var readyMasters = state.Nodes.Where(n => masters.Contains(n.Name) && n.Ready == true);
        var other = readyMasters.FirstOrDefault(n => KubernetesVersion.TryParse(n.Version, out var version) && version != spec.Version);
        if (other is not null)
        {
            throw new ConflictException(ChangesMessages.UpgradeIncomplete(cluster, spec.Version, other));
        }
    }

    /// <summary>The present labels and taints of a node. Empty if it has no Node.</summary>
    public async Task<IReadOnlyList<string>> ReadLabelsAsync(Cluster cluster, ClusterMember node, CancellationToken cancellationToken) =>
        (await ReadLabelsAsync(cluster, cancellationToken)).GetValueOrDefault(node.NodeName, []);

    /// <summary>The present labels and taints of all nodes, by the nodes' names.</summary>
    public Task<IReadOnlyDictionary<string, IReadOnlyList<string>>> ReadLabelsAsync(Cluster cluster, CancellationToken cancellationToken) =>
        ReadAsync(cluster, () => api.ReadLabelsAsync(cluster, cancellationToken), cancellationToken);

    /// <summary>What the pods of each node request.</summary>
    public async Task<IReadOnlyList<NodeRequests>> ReadRequestsAsync(Cluster cluster, CancellationToken cancellationToken) =>
        (await ReadAsync(cluster, () => api.ReadPlacementAsync(cluster, cancellationToken), cancellationToken)).Requests;

    private async Task<T> ReadAsync<T>(Cluster cluster, Func<Task<T>> read, CancellationToken cancellationToken)
    {
        try
        {
            return await read();
        }
        catch (HostException e)
        {
            var lostQuorum = await WhyQuorumLostAsync(cluster.Spec, cancellationToken);
            throw new ConflictException(ChangesMessages.ClusterUnreadable(cluster, lostQuorum, e.Reason), e);
        }
    }

    private async Task<Message?> WhyQuorumLostAsync(ClusterSpec spec, CancellationToken cancellationToken)
    {
        try
        {
            return EtcdQuorum.WhyLost(await health.ReadEtcdAsync(spec, cancellationToken));
        }
        catch (ConflictException)
        {
            return null;
        }
    }
}
