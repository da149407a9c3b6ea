using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Monitoring;

/// <summary>The state of a node, as read over SSH.</summary>
/// <param name="Drift">Its configuration drift.</param>
/// <param name="Balancer">The load balancer of a worker, or null for a master.</param>
internal sealed record NodeReading(NodeDrift Drift, BalancerState? Balancer)
{
    /// <summary>True if the load balancer was asked for its masters.</summary>
    public bool HasList { get; init; }

    /// <summary>Programs that should run, and do not.</summary>
    public IReadOnlyList<ProgramExit> Exits { get; init; } = [];

    /// <summary>The addresses of a host that has lost the one of its node. Otherwise empty.</summary>
    public IReadOnlyList<string> OtherAddresses { get; init; } = [];

    /// <summary>The addresses with which a master shares the floating IP, or null.</summary>
    public IReadOnlySet<string>? FloatingIpPeers { get; init; }

    /// <summary>True if no name resolves through the Service of the cluster's DNS.</summary>
    public bool LacksDns { get; init; }

    /// <summary>What it sees of the things that its pods depend on.</summary>
    public PodSurroundings Surroundings { get; init; } = new(Drift.Node);

    /// <summary>When the reading began that asked for it.</summary>
    public DateTimeOffset BeganAt { get; init; }

    /// <summary>The drift including the node's list of masters, which depends on those that exist.</summary>
    public NodeDrift DriftWithList(ClusterSpec spec, IReadOnlyList<ClusterMember> masters)
    {
        var difference =
            HasList && !Balancer!.IsRight(spec, masters) ? MonitoringMessages.BalancerMastersDiffer(Balancer, masters)
            : FloatingIpPeers?.IsSupersetOf(Keepalived.PeersOf(Drift.Node, masters)) == false ? FloatingIpMessages.PeersDiffer
            : null;
        return difference is null ? Drift : Drift with { What = [.. Drift.What, difference] };
    }
}
