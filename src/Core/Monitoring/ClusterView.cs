using ClusterPanel.Core.Backups;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Edits;
using ClusterPanel.Core.Kubernetes;

namespace ClusterPanel.Core.Monitoring;

/// <summary>The last known state of a running cluster.</summary>
/// <param name="State">The last response of the cluster's API, or null if there was none.</param>
/// <param name="Error">Why the API does not respond, or null. Otherwise <paramref name="State"/> is outdated.</param>
/// <param name="Health">The last known health of the hosts, or null.</param>
public sealed record ClusterView(ClusterState? State, Message? Error, HostsHealth? Health)
{
    /// <summary>The last known certificates, or null.</summary>
    public Monitoring.ClusterCertificates? Certificates { get; init; }

    /// <summary>The last known edits by hand, or null.</summary>
    public HandEdits? Edits { get; init; }

    /// <summary>The last reading of whether the control plane does its work, or null.</summary>
    public ClusterWork? Work { get; init; }

    /// <summary>The volumes with a claim whose Node did not exist at their last reading.</summary>
    public IReadOnlyList<NodeVolume> StrandedVolumes { get; init; } = [];

    /// <summary>The state of its backups, or null if it has none.</summary>
    public BackupState? Backups { get; init; }

    /// <summary>The member on which this panel process runs, or null.</summary>
    public ClusterMember? PanelNode { get; init; }

    /// <summary>The last probe of each master that has had one.</summary>
    public IReadOnlyList<MasterProbe> Probes { get; init; } = [];

    /// <summary>When the reading began that gave <see cref="State"/> or <see cref="Error"/>.</summary>
    public DateTimeOffset NodesBeganAt { get; init; }

    /// <summary>The current deployment, or null.</summary>
    public CurrentDeployment? Deployment { get; init; }

    /// <summary>The cluster's last test if that has failed, or null.</summary>
    public FailedTest? FailedTest { get; init; }

    /// <summary>The last findings of <see cref="NeededFiles"/>.</summary>
    public IReadOnlyList<HealthFinding> MissingFiles { get; init; } = [];

    /// <summary>The health that follows from the readings.</summary>
    public HealthReport Report { get; init; } = HealthReport.NotRead;

    /// <summary>
    /// True for the readings at the end of a remedy. Each trouble in them counts at once, and a repair is no remedy for it.
    /// </summary>
    internal bool EndsRemedy { get; init; }

    /// <summary>True if the panel has tried to see the cluster, and cannot.</summary>
    public bool IsUnseen => Report is { Level: HealthLevel.Unknown, Findings: [_, ..] };

    /// <summary>The view of a cluster that has not been read yet.</summary>
    public static ClusterView Nothing { get; } = new(null, null, null);

    /// <summary>
    /// The members without those that are known not to have joined, or to have left. A Node counts too, because it is read more often.
    /// </summary>
    public IReadOnlyList<ClusterMember> Existing(ClusterSpec spec) =>
        Health is not { } health
            ? spec.Members
            :
            [
                .. spec.Members.Where(m =>
                    (m.Role == NodeRole.ControlPlane ? health.Masters(spec).Contains(m) : !health.HasNotJoined(m))
                    || State?.Nodes.Any(n => (n.Name, n.Address, n.Role) == (m.NodeName, m.Address, m.Role)) == true
                ),
            ];

    /// <summary>True if a page need not ask for another reading, which logs in to every host. Large clusters are read less often.</summary>
    public bool HasFreshHosts(ClusterSpec spec, DateTimeOffset now) =>
        Health?.ReadAt >= now - TimeSpan.FromSeconds(Math.Max(10, spec.Members.Count));

    /// <summary>True if its report rests on no reading that began before this time.</summary>
    public bool IsReadSince(DateTimeOffset time) => Report.ReadAt >= time && NodesBeganAt >= time && Health?.BeganAt >= time;

    /// <inheritdoc cref="CurrentDeployment.MovingAt"/>
    public IReadOnlyDictionary<Guid, bool> MovingAt(DateTimeOffset seenAt) => Deployment?.MovingAt(seenAt) ?? new Dictionary<Guid, bool>();

    /// <summary>The masters that held the floating IP at their last probe.</summary>
    public IReadOnlyList<ClusterMember> FloatingIpHolders => [.. Probes.Where(p => p.HoldsFloatingIp).Select(p => p.Master)];

    /// <summary>The nodes that held the gateway IP when the hosts were last read.</summary>
    public IReadOnlyList<ClusterMember> GatewayIpHolders => Health?.GatewayIpHolders ?? [];

    /// <summary>The last probe of a master, or null.</summary>
    public MasterProbe? ProbeOf(ClusterMember master) => Probes.FirstOrDefault(p => p.Master.HostId == master.HostId);

    /// <summary>Configuration drift on hosts, and members whose Node is missing.</summary>
    public IReadOnlyList<NodeDrift> Drift(ClusterSpec spec)
    {
        var drift = new List<NodeDrift>();
        var withoutEtcd = Health?.MastersWithoutEtcd(spec).ToList() ?? [];
        foreach (var member in spec.Members)
        {
            var hostDrift = Health?.Drift.FirstOrDefault(d => d.Node.HostId == member.HostId);
            if (hostDrift is { CanBeRepaired: false })
            {
                drift.Add(hostDrift);
                continue;
            }

            List<Message> what = [.. hostDrift?.What ?? []];
            // The API server of a master with a foreign etcd knows none of the Nodes.
            if (Error is null && Health?.ForeignEtcd is null && State?.Nodes.All(n => n.Name != member.NodeName) == true)
            {
                what.Insert(0, MonitoringMessages.NodeMissing);
            }

            if (withoutEtcd.Contains(member))
            {
                what.Add(MonitoringMessages.EtcdMemberMissing);
            }

            if (what.Count > 0)
            {
                drift.Add(new NodeDrift(member, what) { Causes = hostDrift?.Causes ?? [] });
            }
        }

        return drift;
    }

    /// <summary>Members that do not respond to SSH. Their configuration is unknown, whatever state their Nodes have.</summary>
    public IReadOnlyList<(ClusterMember Host, Message Why)> Unreachable(ClusterSpec spec) =>
        [.. Health?.Unreachable.Where(s => spec.Members.Any(m => m.HostId == s.Host.HostId)) ?? []];

    /// <summary>Nodes that are not members: hosts that left and came back, or others.</summary>
    public IReadOnlyList<NodeState> UnmanagedNodes(ClusterSpec spec) =>
        [.. State?.Nodes.Where(n => spec.Members.All(m => m.NodeName != n.Name)) ?? []];

    /// <summary>True if a host that left without being cleaned responds to SSH, or has registered its Node again.</summary>
    /// <param name="spec">The cluster. If one of its members has the same node name, the Node belongs to that member.</param>
    public bool IsBack(ClusterSpec spec, ClusterMember left) =>
        Health?.ReachableNotCleaned.Contains(left.HostId) == true
        || (Error is null && spec.Members.All(m => m.NodeName != left.NodeName) && State?.Nodes.Any(n => n.Name == left.NodeName) == true);
}
