using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Etcd;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Monitoring;

/// <summary>Reads the health of a cluster's hosts over SSH without changing anything.</summary>
public sealed class HostsHealthService(MemberReader reader, TimeProvider time)
{
    /// <summary>Reads all hosts in parallel. Lists those that do not respond, with the reason.</summary>
    /// <param name="last">The previous result, or null.</param>
    public Task<HostsHealth> ReadAsync(Cluster cluster, HostsHealth? last, CancellationToken cancellationToken) =>
        ReadAsync(cluster, last, null, cancellationToken);

    /// <summary>With a view, the hosts also try the pods and kubelets that it names.</summary>
    internal async Task<HostsHealth> ReadAsync(Cluster cluster, HostsHealth? last, ClusterView? view, CancellationToken cancellationToken)
    {
        var spec = cluster.Spec;
        var etcd = RunAsync(spec.ControlPlane, MonitoringMessages.ReadEtcdMembers, _ => EtcdHealthScript.Text, cancellationToken);
        var left = ReadReturnedAsync(cluster, spec.NotCleaned, cancellationToken);
        var nodes = await ReadNodesAsync(spec, spec.Members, view, cancellationToken);
        return Combine(spec, last, nodes, await etcd, await left, time.GetUtcNow());
    }

    /// <summary>Reads these hosts that left without being cleaned.</summary>
    internal Task<IReadOnlyList<(ClusterMember Member, ReturnedHost? Answer, HostException? Error)>> ReadReturnedAsync(
        Cluster cluster,
        IEnumerable<ClusterMember> hosts,
        CancellationToken cancellationToken
    ) =>
        reader.RunAsync(
            hosts,
            MonitoringMessages.CheckReachability,
            _ => ReturnedHost.Script(cluster.Spec),
            (host, result) => ReturnedHost.Parse(cluster, host, result),
            cancellationToken
        );

    /// <summary>Reads these members.</summary>
    internal Task<IReadOnlyList<(ClusterMember Member, NodeReading? Answer, HostException? Error)>> ReadNodesAsync(
        ClusterSpec spec,
        IEnumerable<ClusterMember> members,
        ClusterView? view,
        CancellationToken cancellationToken
    ) =>
        reader.RunAsync(
            members,
            MonitoringMessages.ReadNodeState,
            m => HostsHealthScript.Node(spec, m, view),
            (m, r) => ReadNode(spec, m, r),
            cancellationToken
        );

    internal static NodeReading ReadNode(ClusterSpec spec, ClusterMember member, CommandResult result) =>
        Clean(spec, HostsHealthScript.ParseNode(spec, member, result.Output), result.Redactor);

    /// <summary>The health that follows from the answers of all hosts.</summary>
    internal static HostsHealth Combine(
        ClusterSpec spec,
        HostsHealth? last,
        IReadOnlyList<(ClusterMember Member, NodeReading? Answer, HostException? Error)> nodes,
        IReadOnlyList<(ClusterMember Member, CommandResult? Result, HostException? Error)> etcdResults,
        IReadOnlyList<(ClusterMember Member, ReturnedHost? Answer, HostException? Error)> notCleaned,
        DateTimeOffset now
    )
    {
        var readings = nodes.Select(n => n.Answer).OfType<NodeReading>().ToList();
        var (members, error) = Etcd(spec, etcdResults);
        var health = new HostsHealth(
            members,
            error,
            [.. readings.Select(n => n.Balancer).OfType<BalancerState>()],
            [.. readings.Select(n => n.Drift).Where(d => d.What.Count > 0)],
            [.. nodes.Where(n => n.Error is not null).Select(n => (n.Member, n.Error!.Reason))],
            [.. notCleaned.Where(l => l.Error is null).Select(l => l.Member.HostId)],
            now
        );
        var data = Data(etcdResults, last);
        var commitIndexes = new Dictionary<Guid, long>(last?.LastCommitIndex ?? new Dictionary<Guid, long>());
        data.ForEach(d => commitIndexes[d.Master.HostId] = d.CommitIndex ?? commitIndexes.GetValueOrDefault(d.Master.HostId));
        health = health with
        {
            UnreachableNotCleaned = [.. notCleaned.Where(l => l.Error is not null).Select(l => (l.Member, l.Error!.Reason))],
            Returned = [.. notCleaned.Select(l => l.Answer).OfType<ReturnedHost>()],
            MayBeOff = [.. nodes.Where(n => n.Error is { MayBeOff: true }).Select(n => n.Member.HostId)],
            Exits = [.. readings.SelectMany(n => n.Exits)],
            FailedParts = [.. readings.SelectMany(n => n.FailedParts, (n, failed) => failed.OnItsNode(spec) with { SeenAt = n.BeganAt })],
            Installed = [.. readings.Where(n => n.Installed is not null).Select(n => n.Installed! with { SeenAt = n.BeganAt })],
            DnsPolicy = readings.Select(n => n.DnsPolicy).FirstOrDefault(policy => policy is not null),
            GatewayIpHolders = [.. readings.Where(n => n.Holds.Contains(SharedIp.Gateway)).Select(n => n.Drift.Node)],
            Strangers = AddressAnswers.FindStrangers(spec, readings),
            Surroundings = [.. readings.Select(n => n.Surroundings)],
            ForeignEtcd = Foreign(spec, etcdResults, data),
            LastEtcd = last?.LastEtcd,
            Data = data,
            UnreadMasters = [.. etcdResults.Where(a => a.Error is not null).Select(a => (a.Member, a.Error!))],
            LastCommitIndex = commitIndexes,
        };
        var masters = health.Masters(spec);
        return health with { Drift = [.. readings.Select(n => n.DriftWithList(spec, masters)).Where(d => d.What.Count > 0)] };
    }

    /// <summary>The members of etcd, as the first responding master reports them.</summary>
    /// <exception cref="ConflictException">No etcd responds. The message contains the error of each master.</exception>
    public async Task<IReadOnlyList<EtcdMember>> ReadEtcdAsync(ClusterSpec spec, CancellationToken cancellationToken) =>
        [.. (await ReadEtcdStateAsync(spec, cancellationToken)).Select(m => m.Member)];

    /// <summary>The members of etcd with their status.</summary>
    /// <exception cref="ConflictException">
    /// No etcd responds, and the message contains the error of each master. Or the etcd of a master is not the cluster's.
    /// </exception>
    public async Task<IReadOnlyList<EtcdMemberState>> ReadEtcdStateAsync(ClusterSpec spec, CancellationToken cancellationToken) =>
        EtcdOrThrow(spec, await AskEtcdAsync(spec.ControlPlane, cancellationToken));

    /// <summary>For work that changes no member. The other masters are asked only if the first does not find all of them healthy.</summary>
    /// <inheritdoc cref="ReadEtcdStateAsync" path="/exception"/>
    internal async Task<IReadOnlyList<EtcdMember>> GlanceAtEtcdAsync(ClusterSpec spec, CancellationToken cancellationToken)
    {
        var results = await AskEtcdAsync(spec.ControlPlane.Take(1), cancellationToken);
        var members = Etcd(spec, results).Members;
        if (!spec.ControlPlane.All(master => members.Any(m => m.Member.Healthy && m.Member.Serves(master.Address))))
        {
            members = EtcdOrThrow(spec, [.. results, .. await AskEtcdAsync(spec.ControlPlane.Skip(1), cancellationToken)]);
        }

        return [.. members.Select(m => m.Member)];
    }

    /// <summary>
    /// The masters with etcd data, if etcd has no quorum although a majority has its data. They need no recovery, only a running etcd.
    /// Otherwise empty.
    /// </summary>
    public async Task<IReadOnlyList<ClusterMember>> FindInterruptedAsync(ClusterSpec spec, CancellationToken cancellationToken)
    {
        var results = await AskEtcdAsync(spec.ControlPlane, cancellationToken);
        var data = Data(results, null);
        var (members, error) = Etcd(spec, results);
        return
            (error is not null || EtcdQuorum.WhyLost([.. members.Select(m => m.Member)]) is not null)
            && data.Count >= EtcdQuorum.Majority(spec.ControlPlane.Count())
            && Foreign(spec, results, data) is null
            ? [.. data.Select(d => d.Master)]
            : [];
    }

    /// <summary>The masters whose etcd responds to another master, although the panel may not reach them.</summary>
    /// <exception cref="ConflictException">The other master does not respond.</exception>
    public async Task<IReadOnlyList<ClusterMember>> FindRespondingAsync(
        IReadOnlyList<ClusterMember> masters,
        ClusterMember witness,
        CancellationToken cancellationToken
    )
    {
        if (masters.Count == 0)
        {
            return [];
        }

        var script = EtcdText.Responding(masters.Select(m => m.Address));
        var (_, result, error) = (await RunAsync([witness], MonitoringMessages.CheckLostMasters, _ => script, cancellationToken))[0];
        var responding = result?.Output.Split('\n') ?? throw new ConflictException(error!.Reason);
        return [.. masters.Where(m => responding.Contains(m.Address))];
    }

    /// <summary>Checks whether hosts can run commands. The reason is null for those that can.</summary>
    public async Task<IReadOnlyList<(ClusterMember Member, Message? Why)>> ReachAsync(
        IEnumerable<ClusterMember> members,
        CancellationToken cancellationToken
    ) =>
        [
            .. (await RunAsync(members, MonitoringMessages.CheckReachability, _ => "true", cancellationToken)).Select(a =>
                (a.Member, a.Error?.Reason)
            ),
        ];

    // The host controls the texts that it reports.
    private static NodeReading Clean(ClusterSpec spec, NodeReading reading, Redactor redactor) =>
        new(
            reading.Drift with
            {
                What = [.. reading.Drift.What.Select(redactor.Clean)],
                Causes = [.. reading.Drift.Causes.Select(f => f.Clean(redactor))],
            },
            reading.Balancer is { } balancer
                ? balancer with
                {
                    Mode = redactor.Clean(balancer.Mode),
                    Masters =
                    [
                        .. balancer.Masters.Select(m =>
                            m with
                            {
                                Address = CleanUnlessKnown(spec, m.Address, redactor),
                                Answer = redactor.Clean(m.Answer),
                            }
                        ),
                    ],
                }
                : null
        )
        {
            HasList = reading.HasList,
            Exits = [.. reading.Exits.Select(e => e with { Words = redactor.Clean(e.Words) })],
            FailedParts = [.. reading.FailedParts.Select(f => f.Clean(redactor))],
            DnsPolicy = reading.DnsPolicy is { } policy ? redactor.Clean(policy) : null,
            Installed = reading.Installed,
            Peers = reading.Peers,
            Holds = reading.Holds,
            Responders = reading.Responders,
            Surroundings = PodProbes.Clean(reading.Surroundings, redactor),
        };

    private static EtcdMemberState Clean(ClusterSpec spec, EtcdMemberState state, Redactor redactor) =>
        state with
        {
            Member = state.Member with
            {
                Name = CleanUnlessKnown(spec, state.Member.Name, redactor),
                PeerUrl = CleanUnlessKnown(spec, state.Member.PeerUrl, redactor),
                Alarms =
                [
                    .. state.Member.Alarms.Select(a =>
                        a with
                        {
                            Name = a.Name is EtcdAlarm.NoSpace or EtcdAlarm.Corrupt ? a.Name : redactor.Clean(a.Name),
                        }
                    ),
                ],
            },
            Version = redactor.Clean(state.Version),
        };

    // Decisions about masters compare these texts. If a password is part of a master's name or address, they must still match.
    private static string CleanUnlessKnown(ClusterSpec spec, string text, Redactor redactor) =>
        spec.ControlPlane.Any(m => text == m.NodeName || text == m.Address || text == $"https://{m.Address}:2380")
            ? text
            : redactor.Clean(text);

    private Task<IReadOnlyList<(ClusterMember Member, CommandResult? Result, HostException? Error)>> RunAsync(
        IEnumerable<ClusterMember> members,
        Message summary,
        Func<ClusterMember, string> script,
        CancellationToken cancellationToken
    ) => reader.RunAsync(members, summary, script, (_, result) => result, cancellationToken);

    private Task<IReadOnlyList<(ClusterMember Member, CommandResult? Result, HostException? Error)>> AskEtcdAsync(
        IEnumerable<ClusterMember> masters,
        CancellationToken cancellationToken
    ) => RunAsync(masters, MonitoringMessages.ReadEtcdMembers, _ => EtcdHealthScript.Text, cancellationToken);

    private static IReadOnlyList<EtcdMemberState> EtcdOrThrow(
        ClusterSpec spec,
        IReadOnlyList<(ClusterMember Member, CommandResult? Result, HostException? Error)> results
    )
    {
        if (Foreign(spec, results, Data(results, null)) is { } foreign)
        {
            throw new ConflictException(foreign);
        }

        var (members, error) = Etcd(spec, results);
        return error is null ? members : throw new ConflictException(MonitoringMessages.EtcdDownForMasterChange(error));
    }

    private static List<EtcdData> Data(
        IReadOnlyList<(ClusterMember Member, CommandResult? Result, HostException? Error)> etcdResults,
        HostsHealth? last
    ) =>
        [
            .. etcdResults
                .Where(a => a.Result is not null)
                .Select(a =>
                    EtcdHealthScript.ReadData(a.Member, a.Result!.Output, last?.LastCommitIndex.GetValueOrDefault(a.Member.HostId) ?? 0)
                )
                .OfType<EtcdData>(),
        ];

    // With a single master, there is no other one whose data could count.
    private static List<ClusterMember> Emptied(
        ClusterSpec spec,
        IReadOnlyList<(ClusterMember Member, CommandResult? Result, HostException? Error)> etcdResults
    ) =>
        spec.ControlPlane.Count() == 1
            ? []
            : [.. etcdResults.Where(a => a.Result is { } result && EtcdHealthScript.IsEmptied(result.Output)).Select(a => a.Member)];

    // An emptied etcd can have the same cluster ID as before, because etcd computes it from the first member's name and address.
    private static Message? Foreign(
        ClusterSpec spec,
        IReadOnlyList<(ClusterMember Member, CommandResult? Result, HostException? Error)> etcdResults,
        List<EtcdData> data
    )
    {
        if (Emptied(spec, etcdResults) is [var emptied, ..])
        {
            return MonitoringMessages.EtcdOfMasterEmptied(emptied);
        }

        var clusters = data.Where(d => d.ClusterId > 0).GroupBy(d => d.ClusterId, d => d.Master.HostName).ToList();
        return clusters.Count < 2 ? null : MonitoringMessages.EtcdClustersDiffer(clusters);
    }

    // Requests the members from all masters in parallel, so that an unreachable one causes no delay. The first valid response counts.
    private static (IReadOnlyList<EtcdMemberState> Members, Message? Error) Etcd(
        ClusterSpec spec,
        IReadOnlyList<(ClusterMember Member, CommandResult? Result, HostException? Error)> etcdResults
    )
    {
        var errors = new List<Message>();
        var emptied = Emptied(spec, etcdResults);
        foreach (var (member, result, error) in etcdResults)
        {
            if (emptied.Contains(member))
            {
                errors.Add(MonitoringMessages.EtcdEmpty(member));
                continue;
            }

            try
            {
                if (result is { Succeeded: true, Redactor: var redactor })
                {
                    var members = HostAnswer.Read(member.HostName, MonitoringMessages.EtcdAnswer, result.Output, EtcdHealthScript.Parse);
                    return (
                        [.. members.Select(m => Clean(spec, emptied.Any(e => m.Member.Serves(e.Address)) ? Lost(m) : m, redactor))],
                        null
                    );
                }

                errors.Add(member.HostName + ": " + (error?.Reason ?? result!.LastLine));
            }
            catch (HostAnswerException e)
            {
                errors.Add(e.Reason);
            }
        }

        return ([], Message.Join(" ", errors));
    }

    // An emptied etcd responds at the address of the member that it was, but does not vote with the others.
    private static EtcdMemberState Lost(EtcdMemberState state) =>
        new(state.Member with { Healthy = false }, false, state.Learner, null, "");
}
