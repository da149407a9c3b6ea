using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Etcd;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Monitoring;

/// <summary>The health of a cluster beyond what its own API reports: etcd, the workers' load balancers, and the hosts.</summary>
/// <param name="Etcd">The members of etcd, sorted by name. Empty if no master's etcd responds.</param>
/// <param name="EtcdError">Why no etcd responds, or null.</param>
/// <param name="Balancers">The load balancers of the workers that respond.</param>
/// <param name="Drift">Responding hosts that differ from the cluster's configuration.</param>
/// <param name="Unreachable">Members that do not respond, with the reason.</param>
/// <param name="ReachableNotCleaned">Hosts that left without being cleaned and respond again.</param>
/// <param name="ReadAt">When the health was read.</param>
public sealed record HostsHealth(
    IReadOnlyList<EtcdMemberState> Etcd,
    Message? EtcdError,
    IReadOnlyList<BalancerState> Balancers,
    IReadOnlyList<NodeDrift> Drift,
    IReadOnlyList<(ClusterMember Host, Message Why)> Unreachable,
    IReadOnlyCollection<Guid> ReachableNotCleaned,
    DateTimeOffset ReadAt
)
{
    // While a user looks at a cluster, the panel reads its hosts every 30 s, which takes at most 30 s.
    private static readonly TimeSpan MaxAge = TimeSpan.FromMinutes(2);

    /// <summary>The IDs of those unreachable members at whose address nothing responds.</summary>
    public IReadOnlyCollection<Guid> MayBeOff { get; init; } = [];

    /// <summary>Programs that should run on responding members, and do not.</summary>
    public IReadOnlyList<ProgramExit> Exits { get; init; } = [];

    /// <summary>Members on which no name resolves through the Service of the cluster's DNS.</summary>
    public IReadOnlyList<ClusterMember> WithoutDns => [.. FailedParts.Where(f => f.Part is DnsPart).Select(f => f.Node)];

    /// <summary>A network policy that can keep hosts from the pods of the DNS, or null. It is looked for only after a failure.</summary>
    public string? DnsPolicy { get; init; }

    /// <summary>The parts that have failed their tests.</summary>
    internal IReadOnlyList<FailedPart> FailedParts { get; init; } = [];

    /// <summary>How many tests have failed because of a setting of kubelet, which somebody may have edited.</summary>
    public int WrongKubeletSettings => FailedParts.Count(f => f.Fault.KubeletField is not null);

    /// <summary>What the panel has put on the responding members.</summary>
    internal IReadOnlyList<InstalledOnNode> Installed { get; init; } = [];

    /// <summary>The responding members that hold the gateway IP.</summary>
    public IReadOnlyList<ClusterMember> GatewayIpHolders { get; init; } = [];

    /// <summary>The machines that answer for a floating IP although they do not share it, by that address.</summary>
    public IReadOnlyDictionary<string, Responder> Strangers { get; init; } = new Dictionary<string, Responder>();

    /// <summary>What runs on the hosts of <see cref="ReachableNotCleaned"/>.</summary>
    public IReadOnlyList<ReturnedHost> Returned { get; init; } = [];

    /// <summary>What runs on a host that left without being cleaned, or null if it does not respond.</summary>
    public ReturnedHost? ReturnedAs(ClusterMember left) => Returned.FirstOrDefault(r => r.Host.HostId == left.HostId);

    /// <summary>What the responding members see of the things that their pods depend on.</summary>
    public IReadOnlyList<PodSurroundings> Surroundings { get; init; } = [];

    /// <summary>When the reading began.</summary>
    public DateTimeOffset BeganAt { get; init; } = ReadAt;

    /// <summary>True if the last successful read is too old to rely on.</summary>
    /// <param name="now">The current time.</param>
    public bool IsOld(DateTimeOffset now) => now - ReadAt > MaxAge;

    /// <summary>
    /// A message if the etcd of a master is not the cluster's, although it can be healthy, with the way out. Otherwise null.
    /// </summary>
    public Message? ForeignEtcd { get; init; }

    /// <summary>
    /// The masters that exist, also if they are down. Until a change succeeds, the spec also has those that have not joined yet or have
    /// already left.
    /// </summary>
    public IReadOnlyList<ClusterMember> Masters(ClusterSpec spec) =>
        [
            .. spec.ControlPlane.Where(m =>
                Etcd.Count == 0 || ForeignEtcd is not null
                    ? !HasNotJoined(m)
                    : Etcd.Any(e => e.Member.Serves(m.Address) && e.Member.Started && !e.Learner)
            ),
        ];

    internal bool HasNotJoined(ClusterMember member) => Drift.Any(d => d.Node.HostId == member.HostId && !d.CanBeRepaired);

    /// <summary>Masters without an etcd member. Empty if no etcd responds, or if it is unknown which one is the cluster's.</summary>
    public IEnumerable<ClusterMember> MastersWithoutEtcd(ClusterSpec spec) =>
        Etcd.Count == 0 || ForeignEtcd is not null ? [] : spec.ControlPlane.Where(m => !Etcd.Any(e => e.Member.Serves(m.Address)));

    /// <summary>Etcd members that belong to no master of the cluster, although they count for the quorum.</summary>
    public IEnumerable<EtcdMember> StrangeMembers(ClusterSpec spec) =>
        Etcd.Select(e => e.Member).Where(e => !spec.ControlPlane.Any(m => e.Serves(m.Address)));

    /// <summary>Number of members that have a vote.</summary>
    public int Voters => Etcd.Count(e => !e.Learner);

    /// <summary>Number of healthy members that have a vote.</summary>
    public int HealthyVoters => Etcd.Count(e => e.Member.Healthy && !e.Learner);

    /// <summary>True if etcd responds and a majority of its voting members is healthy.</summary>
    public bool HasQuorum => Etcd.Count > 0 && HealthyVoters >= EtcdQuorum.Majority(Voters);

    /// <summary>
    /// Hosts that left without being cleaned and do not respond, with the reason. The reason can also be a changed host key.
    /// </summary>
    public IReadOnlyList<(ClusterMember Host, Message Why)> UnreachableNotCleaned { get; init; } = [];

    /// <summary>
    /// The last known members of etcd with the time. Outdated while <see cref="Etcd"/> is empty. Null if no etcd has responded yet.
    /// </summary>
    public (IReadOnlyList<EtcdMemberState> Members, DateTimeOffset At)? LastEtcd
    {
        get => Etcd.Count > 0 ? (Etcd, ReadAt) : field;
        init;
    }

    /// <summary>Responding masters that have etcd data, or do not say that they have none.</summary>
    public IReadOnlyList<EtcdData> Data { get; init; } = [];

    /// <summary>Masters that the panel could not ask for etcd data, with the error. They may still work.</summary>
    public IReadOnlyList<(ClusterMember Master, HostException Error)> UnreadMasters { get; init; } = [];

    /// <summary>The last known commit index of each master's etcd, by host ID. The current one is at least as high.</summary>
    public IReadOnlyDictionary<Guid, long> LastCommitIndex { get; init; } = new Dictionary<Guid, long>();

    /// <summary>
    /// The responding master with the most recent etcd data, so that a recovery from it loses the least. Null if no master has data, or
    /// while the age of some data is unknown.
    /// </summary>
    public ClusterMember? Survivor =>
        Data.Count == 1 || Data.All(d => d.CommitIndex is not null) ? Data.MaxBy(d => d.CommitIndex)?.Master : null;

    /// <summary>Masters that have not reported their commit index yet, while this keeps the <see cref="Survivor"/> unknown.</summary>
    public IEnumerable<ClusterMember> NotReportedYet =>
        Survivor is null ? Data.Where(d => d.CommitIndex is null).Select(d => d.Master) : [];

    /// <summary>A message about a lost quorum with its numbers.</summary>
    public Message QuorumSentence => MonitoringMessages.EtcdQuorumLost(HealthyVoters, Voters, EtcdQuorum.Majority(Voters));
}
