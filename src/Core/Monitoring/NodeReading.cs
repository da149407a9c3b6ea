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

    /// <summary>The addresses of the nodes with which it shares an address.</summary>
    public Dictionary<SharedIp, HashSet<string>> Peers { get; init; } = [];

    /// <summary>The shared addresses that it has.</summary>
    public IReadOnlyList<SharedIp> Holds { get; init; } = [];

    /// <summary>The other machine that has answered its question for each address that it shares, or null.</summary>
    public Dictionary<SharedIp, Responder?> Responders { get; init; } = [];

    /// <summary>The tests that have failed on it. Some are about other nodes.</summary>
    public IReadOnlyList<FailedPart> FailedParts { get; init; } = [];

    /// <summary>What the panel has put on it, or null if that is unknown.</summary>
    public InstalledOnNode? Installed { get; init; }

    /// <summary>A network policy that can keep hosts from the pods of the DNS, or null.</summary>
    public string? DnsPolicy { get; init; }

    /// <summary>What it sees of the things that its pods depend on.</summary>
    public PodSurroundings Surroundings { get; init; } = new(Drift.Node);

    /// <summary>When the reading began that asked for it.</summary>
    public DateTimeOffset BeganAt { get; init; }

    /// <summary>The drift including the node's list of masters, which depends on those that exist.</summary>
    public NodeDrift DriftWithList(ClusterSpec spec, IReadOnlyList<ClusterMember> masters)
    {
        var existing = spec with { Members = [.. masters, .. spec.Workers] };
        var incomplete = Peers.Keys.FirstOrDefault(ip => !Peers[ip].IsSupersetOf(Keepalived.PeersOf(ip, existing, Drift.Node)));
        var difference =
            HasList && !Balancer!.IsRight(spec, masters) ? MonitoringMessages.BalancerMastersDiffer(Balancer, masters)
            : incomplete is not null ? FloatingIpMessages.PeersDiffer(incomplete.Text)
            : null;
        return difference is null ? Drift : Drift with { What = [.. Drift.What, difference] };
    }
}
