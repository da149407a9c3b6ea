using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Etcd;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.Core.Tests.Fakes;
using ClusterPanel.Core.Tests.Steps;

namespace ClusterPanel.Core.Tests.Monitoring;

public sealed class HostsHealthTests
{
    // As etcdctl 3.4.13 prints it.
    internal static string Status { get; } =
        $"status\n[{Etcdctl.Status(1, leader: 2, "3.4.13", 2097152)},{Etcdctl.Status(2, leader: 2, "3.4.13", 2097152)}]";

    internal const string RightWorker = """
        unit containerd.service active enabled
        unit kubelet.service active enabled
        unit clusterpanel-hosts.path active enabled
        unit clusterpanel-apilb.service active enabled
        now 1700000100
        mode nftables
        master 10.0.0.11 in 200 1700000000 3
        master 10.0.0.12 in 200 1700000040 0
        master 10.0.0.13 out 000 1700000090 0
        hosts 10.0.0.14 h4
        hosts 10.103.97.2 apiserver.cluster.local
        """;

    private static readonly ClusterMember Worker = Samples.Spec().Members[3];
    private readonly SteppingTime _time = new();
    private readonly FakeSessions _sessions = new();

    [Fact]
    public async Task ReadAsync_OneMemberIsUnreachable_HasLeaderHealthAndSize()
    {
        _sessions.Respond = (_, command, _) =>
            Task.FromResult(
                FakeSessions.Ok(command.Summary == "Read etcd's members" ? Etcdctl.Members("h1", "h2", "h3!") + "\n" + Status : RightWorker)
            );

        var health = await ReadAsync();

        Assert.True(health.HasQuorum);
        Assert.Equal(
            [("h1", true, false), ("h2", true, true), ("h3", false, false)],
            health.Etcd.Select(e => (e.Member.Name, e.Member.Healthy, e.Leader))
        );
        Assert.Equal((2097152L, "3.4.13"), (health.Etcd[0].SizeBytes, health.Etcd[0].Version));
        Assert.Null(health.Etcd[2].SizeBytes);
    }

    // Three healthy masters of Kubernetes 1.26 with etcd 3.5.30, reproduced from real ones.
    [Fact]
    public async Task ReadAsync_DatabaseIsFull_IsNoLostQuorum()
    {
        _sessions.Respond = (_, command, _) =>
            Task.FromResult(FakeSessions.Ok(command.Summary == "Read etcd's members" ? Etcdctl.Full("h1", "h2", "h3") : RightWorker));

        var health = await ReadAsync();

        Assert.True(health.HasQuorum);
        Assert.Equal(3, health.HealthyVoters);
        Assert.All(health.Etcd, e => Assert.Equal([new EtcdAlarm("NOSPACE", "ab")], e.Member.Alarms));
        Assert.Equal(
            (2147500032L, 1048576L, 4294967296L),
            (health.Etcd[0].SizeBytes, health.Etcd[0].InUseBytes, health.Etcd[0].QuotaBytes)
        );
    }

    [Theory]
    [InlineData(
        "master 10.0.0.11 in 200 99999999999999999999 3",
        "The state of h4 cannot be read: the load balancer's time is not a number from 0 to 253402300799."
    )]
    [InlineData("mode \u001b[2J", "The state of h4 cannot be read: the load balancer's mode has control characters.")]
    public async Task ReadAsync_OneHostReturnsInvalidOutput_TheOthersAreShown(string lie, string why)
    {
        _sessions.Respond = (host, command, _) =>
            Task.FromResult(
                FakeSessions.Ok(
                    command.Summary == "Read etcd's members" ? Etcdctl.Members("h1", "h2", "h3") + "\n" + Status
                    : host.Name == "h4" ? lie + "\n" + RightWorker
                    : RightWorker
                )
            );

        var health = await ReadAsync();

        Assert.Equal([("h4", why)], health.Unreachable.Select(s => (s.Host.HostName, s.Why.English)));
        Assert.Equal("h5", Assert.Single(health.Balancers).Worker.HostName);
        Assert.True(health.HasQuorum);
    }

    [Fact]
    public async Task ReadAsync_NoEtcdResponds_HasTheReasonOfEachMaster()
    {
        _sessions.Respond = (host, command, _) =>
            Task.FromResult(
                command.Summary == "Read etcd's members"
                    ? FakeSessions.Result(1, "", $"no etcd on {host.Name}\n")
                    : FakeSessions.Ok(RightWorker)
            );

        var health = await ReadAsync();

        Assert.False(health.HasQuorum);
        Assert.Equal("h1: no etcd on h1 h2: no etcd on h2 h3: no etcd on h3", health.EtcdError);
    }

    [Theory]
    [InlineData(1, 900, "", 1, 1000, "", "h2", "")] // both respond: the higher index
    [InlineData(1, 0, "1100", 1, 1000, "", "h1", "")] // one has only a logged index
    [InlineData(1, 0, "", 1, 1000, "", null, "h1")] // the unreachable one may have newer data
    [InlineData(1, 0, "", 1, 0, "", null, "h1 h2")]
    [InlineData(0, 0, "1100", 1, 0, "", "h2", "")] // the only one with data
    [InlineData(0, 0, "", 0, 0, "", null, "")]
    public async Task ReadAsync_QuorumIsLost_NewestDataSurvive(
        int data1,
        int own1,
        string logged1,
        int data2,
        int own2,
        string logged2,
        string? survivor,
        string waitsFor
    )
    {
        _sessions.Respond = LostQuorum(Says(data1, own1, logged1), Says(data2, own2, logged2));

        var health = await ReadAsync();

        Assert.False(health.HasQuorum);
        Assert.Equal(survivor, health.Survivor?.HostName);
        Assert.Equal(waitsFor, string.Join(' ', health.NotReportedYet.Select(m => m.HostName)));
        Assert.Equal(own1 + own2 > 0 ? 3 : 0, health.Etcd.Count);
    }

    [Theory]
    [InlineData("900", null)] // at an earlier start
    [InlineData("1200", "h1")]
    public async Task ReadAsync_IndexLoggedAtAStart_CountsIfItIsNotOlderThanTheReportedOne(string logged, string? survivor)
    {
        _sessions.Respond = (_, command, _) =>
            Task.FromResult(
                FakeSessions.Ok(
                    command.Summary == "Read etcd's members"
                        ? $"{Says(1, 1000, "900")}{Etcdctl.Members("h1", "h2", "h3!")}\n{Status}"
                        : RightWorker
                )
            );
        var before = await ReadAsync();
        _sessions.Respond = (host, _, _) => throw new HostUnreachableException(host.Name, "no route");
        var blind = await ReadAsync(last: before);
        _sessions.Respond = LostQuorum(Says(1, 0, logged), Says(1, 1100, ""));

        var lost = await ReadAsync(last: blind);

        Assert.Equal((true, 2), (before.HasQuorum, before.Etcd.Count(e => e.Member.Healthy)));
        Assert.Equal(survivor, lost.Survivor?.HostName);
        Assert.Equal(3, blind.LastEtcd?.Members.Count);
        Assert.Equal(before.ReadAt, blind.LastEtcd?.At);
    }

    private static string Says(int data, int own, string logged)
    {
        var head = """{"Endpoint":"https://127.0.0.1:2379","Status":{"header":{"member_id":171},"version":"3.4.13",""";
        var status = own == 0 ? "" : $"{head}\"raftIndex\":{own}}}}}";
        return $"data {data}\nown [{status}]\nlogged {logged}\n";
    }

    // h3 is unreachable. An etcd without an index does not respond.
    private static Func<Host, HostCommand, CancellationToken, Task<CommandResult>> LostQuorum(string first, string second)
    {
        CommandResult Answer(string says) =>
            says.Contains("own []", StringComparison.Ordinal)
                ? FakeSessions.Result(1, says, "")
                : FakeSessions.Ok($"{says}{Etcdctl.Members("h1!", "h2!", "h3!")}\nstatus\n");
        return (host, command, _) =>
            command.Summary != "Read etcd's members"
                ? Task.FromResult(FakeSessions.Ok(RightWorker))
                : host.Name switch
                {
                    "h1" => Task.FromResult(Answer(first)),
                    "h2" => Task.FromResult(Answer(second)),
                    _ => throw new HostUnreachableException(host.Name, "no route"),
                };
    }

    [Fact]
    public void ParseNode_UpToDate_HasNoDrift()
    {
        var (drift, balancer) = HostsHealthScript.ParseNode(Samples.Spec(), Worker, RightWorker);

        Assert.Empty(drift.What);
        Assert.Equal("nftables", balancer!.Mode);
        Assert.Equal(
            [
                new("10.0.0.11", BalancedState.In, "200", TimeSpan.FromSeconds(100), 3),
                new("10.0.0.12", BalancedState.In, "200", TimeSpan.FromSeconds(60), 0),
                new("10.0.0.13", BalancedState.Out, "000", TimeSpan.FromSeconds(10), 0),
            ],
            balancer.Masters
        );
    }

    [Theory]
    [InlineData("apilb.service active enabled", "apilb.service failed enabled", "The unit clusterpanel-apilb.service is failed.")]
    [InlineData(
        "unit kubelet.service active enabled",
        "unit kubelet.service inactive disabled",
        "The unit kubelet.service is inactive, disabled."
    )]
    [InlineData("unit containerd.service active enabled\n", "", "The unit containerd.service is missing.")]
    [InlineData("now 1700000100\n", "script other\n", "Its load balancer has a different version.")]
    [InlineData("now 1700000100\n", "authority other\nnow 1700000100\n", "Its load balancer trusts a different CA than the cluster's.")]
    [InlineData("hosts 10.103.97.2 apiserver.cluster.local", "", "The panel's entries in /etc/hosts are missing.")]
    public void ParseNode_SomethingIsMissing_IsReported(string was, string @is, string drift) =>
        Assert.Equal(
            [drift],
            HostsHealthScript.ParseNode(Samples.Spec(), Worker, RightWorker.Replace(was, @is, StringComparison.Ordinal)).Drift.What
        );

    [Fact]
    public void ParseNode_ClockIsInTheYear9999_DurationsAreACenturyAtMost()
    {
        var output = RightWorker.Replace("now 1700000100", "now 253402300799", StringComparison.Ordinal);

        var (_, balancer) = HostsHealthScript.ParseNode(Samples.Spec(), Worker, output);

        Assert.Equal(3, balancer!.Masters.Count);
        Assert.All(balancer.Masters, m => Assert.Equal(TimeSpan.FromDays(36525), m.For));
    }

    // Master h3 is down, has left, or has not completed its join.
    [Theory]
    [InlineData("h1 h2 h3!", "", 3, "[10.0.0.11, 10.0.0.12], but the masters are [10.0.0.11, 10.0.0.12, 10.0.0.13].")]
    [InlineData("h1 h2", "master 10.0.0.99", 2, "[10.0.0.11, 10.0.0.12, 10.0.0.99], but the masters are [10.0.0.11, 10.0.0.12].")]
    [InlineData("h1 h2", "", 2, null)]
    [InlineData("h1 h2 h3?", "", 2, null)]
    public async Task ReadAsync_WorkerOmitsAMasterOfTheSpec_IsComparedWithThoseThatExist(
        string etcd,
        string third,
        int masters,
        string? drift
    )
    {
        var node = RightWorker.Replace("master 10.0.0.13", third, StringComparison.Ordinal);
        _sessions.Respond = (_, command, _) =>
            Task.FromResult(
                FakeSessions.Ok(command.Summary == MonitoringMessages.ReadEtcdMembers ? Etcdctl.Members(etcd.Split(' ')) : node)
            );

        var health = await ReadAsync();

        Assert.Equal(masters, health.Masters(Samples.Spec()).Count);
        Assert.Equal(
            drift is null ? null : $"Its load balancer lists {drift}",
            health.Drift.SingleOrDefault(d => d.Node == Worker)?.What.Single().English
        );
    }

    [Fact]
    public void View_HostThatNeverJoined_CannotBeRepaired()
    {
        var (drift, balancer) = HostsHealthScript.ParseNode(Samples.Spec(), Worker, "joined not\n");
        var health = new HostsHealth([], null, [], [drift], [], [], DateTimeOffset.UnixEpoch);

        var found = Assert.Single(
            new ClusterView(new ClusterState([], "", DateTimeOffset.UnixEpoch), "away", health).Drift(Samples.Spec())
        );

        Assert.Empty(balancer!.Masters);
        Assert.False(found.CanBeRepaired);
        Assert.Equal(["It has not joined the cluster or was reset. Remove it and add it again."], found.What);
    }

    [Fact]
    public void View_NodeOfAHostThatLeft_IsBackOnlyWhileTheApiResponds()
    {
        var left = Samples.Spec().Members[4];
        var spec = Samples.Spec() with { Members = [.. Samples.Spec().Members.Take(4)], NotCleaned = [left] };
        var state = new ClusterState(
            [new NodeState(left.NodeName, left.Role, false, "v1.20.2", left.Address, null, false)],
            "",
            DateTimeOffset.UnixEpoch
        );

        Assert.True(new ClusterView(state, null, null).IsBack(spec, left));
        Assert.False(new ClusterView(state, "No master answers.", null).IsBack(spec, left));
    }

    [Fact]
    public void ParseNode_MasterThatIsLeaving_IsNoDrift()
    {
        var (drift, balancer) = HostsHealthScript.ParseNode(
            Samples.Spec(),
            Worker,
            RightWorker + "\nmaster 10.0.0.19 leaving 200 1700000095 2\n"
        );

        Assert.Empty(drift.What);
        Assert.Equal(new("10.0.0.19", BalancedState.Leaving, "200", TimeSpan.FromSeconds(5), 2), balancer!.Masters[^1]);
    }

    [Fact]
    public void ParseNode_MasterWithoutItsHostsLines_IsReported()
    {
        var (drift, balancer) = HostsHealthScript.ParseNode(
            Samples.Spec(),
            Samples.Spec().Members[0],
            "unit containerd.service active enabled\nunit kubelet.service active enabled\n"
                + "unit clusterpanel-hosts.path active enabled\nhosts 10.0.0.11 h1\n"
        );

        Assert.Equal(["The panel's entries in /etc/hosts are missing."], drift.What);
        Assert.Null(balancer);
    }

    [Fact]
    public void ParseNode_MasterThatMayNotReadLogs_IsReported()
    {
        var (drift, _) = HostsHealthScript.ParseNode(
            Samples.Spec(),
            Samples.Spec().Members[0],
            "unit containerd.service active enabled\nunit kubelet.service active enabled\nunit clusterpanel-hosts.path active enabled\n"
                + "logs forbidden\nhosts 10.0.0.11 h1\nhosts 10.0.0.11 apiserver.cluster.local\n"
        );

        Assert.Contains("the ClusterRoleBinding kubeadm:apiserver-kubelet-client is missing", Assert.Single(drift.What).English);
        Assert.True(drift.CanBeRepaired);
    }

    [Fact]
    public async Task ReadAsync_HostThatLeftResponds_IsReported()
    {
        var left = Samples.Spec().Members[4];
        var cluster = Samples.Cluster();
        cluster.Spec = cluster.Spec with { Members = [.. cluster.Spec.Members.Take(4)], NotCleaned = [left] };

        Assert.Equal([left.HostId], (await ReadAsync(cluster)).ReachableNotCleaned);

        _sessions.Respond = (host, _, _) =>
            host.Name == left.HostName
                ? throw new HostUnreachableException(host.Name, "no route")
                : Task.FromResult(FakeSessions.Ok(RightWorker));
        Assert.Empty((await ReadAsync(cluster)).ReachableNotCleaned);
    }

    private Task<HostsHealth> ReadAsync(Cluster? cluster = null, HostsHealth? last = null) =>
        new HostsHealthService(new(new FakeHostStore(Enumerable.Range(1, 5).Select(Samples.Host)), _sessions), _time).ReadAsync(
            cluster ?? Samples.Cluster(),
            last,
            TestContext.Current.CancellationToken
        );

    [Fact]
    public void View_EtcdLacksAMasterAndHasAnUnknownMember_ReportsBoth()
    {
        var spec = Samples.Spec();
        var masters = spec.ControlPlane.ToList();
        EtcdMemberState Member(string name, string address) =>
            new(new EtcdMember("1", name, $"https://{address}:2380", true), false, false, 1, "3.4.13");
        var health = new HostsHealth(
            [Member("a", masters[0].Address), Member("b", masters[1].Address), Member("gone", "10.9.9.9")],
            null,
            [],
            [],
            [],
            [],
            DateTimeOffset.UnixEpoch
        );
        var view = new ClusterView(null, null, health);

        var drift = Assert.Single(view.Drift(spec));

        Assert.Equal(masters[2].HostName, drift.Node.HostName);
        Assert.Equal(["It is not an etcd member. Rebuild it."], drift.What);
        Assert.Equal("gone", Assert.Single(health.StrangeMembers(spec)).Name);
        Assert.Empty(new ClusterView(null, null, health with { Etcd = [] }).Drift(spec));
    }

    [Fact]
    public void Health_NothingNewForTwoMinutes_IsOld()
    {
        var health = new HostsHealth([], null, [], [], [], [], DateTimeOffset.UnixEpoch);

        Assert.False(health.IsOld(DateTimeOffset.UnixEpoch.AddMinutes(2)));
        Assert.True(health.IsOld(DateTimeOffset.UnixEpoch.AddMinutes(2.1)));
    }
}
