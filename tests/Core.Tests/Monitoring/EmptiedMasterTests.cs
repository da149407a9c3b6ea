using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.Core.Steps;
using ClusterPanel.Core.Tests.Changes;
using ClusterPanel.Core.Tests.Steps;

namespace ClusterPanel.Core.Tests.Monitoring;

/// <summary>The etcd of h1 lost its data and started as a new cluster. At its old address, the others call it healthy.</summary>
public sealed class EmptiedMasterTests
{
    private const string Why =
        "The etcd of master h1 has lost its data and started as a new, empty cluster. "
        + "Power h1 off. Then replace or remove it. If the other masters have no quorum, recover etcd first.";

    private readonly ClusterChangeBench _bench = new();
    private string _first = Says(1, "h1") + "\n\nquota\n\nemptied\n";
    private Func<Host, string> _others = _ => Says(2, "h1", "h2", "h3");

    public EmptiedMasterTests() =>
        _bench.Sessions.Respond = (host, command, _) =>
            Task.FromResult(
                FakeSessions.Ok(
                    command.Summary != "Read etcd's members" ? HostsHealthTests.RightWorker
                    : host.Name == "h1" ? _first
                    : _others(host)
                )
            );

    [Fact]
    public async Task ReadAsync_OthersHaveAQuorum_CountsTheirEtcdWithoutTheEmptiedOne()
    {
        var health = await ReadAsync();

        Assert.Equal([("h1", false), ("h2", true), ("h3", true)], health.Etcd.Select(e => (e.Member.Name, e.Member.Healthy)));
        Assert.True(health.HasQuorum);
        Assert.Equal(["h2", "h3"], health.Data.Select(d => d.Master.HostName));
        Assert.Equal(Why, health.ForeignEtcd);
    }

    [Fact]
    public async Task ReadAsync_OthersAreAway_HasNoQuorumAndNoDataToRecoverFrom()
    {
        _others = host => throw new HostUnreachableException(host.Name, "no route.");

        var health = await ReadAsync();

        Assert.False(health.HasQuorum);
        Assert.Equal("h1: its etcd is empty. h2: no route. h3: no route.", health.EtcdError);
        Assert.Null(health.Survivor);
        Assert.Equal(Why, EtcdRecovery.WhyNot(Samples.Spec(), health));
    }

    [Fact]
    public async Task PreviewAsync_ChangeThatNeedsTheQuorum_IsRefusedWithTheWayOut()
    {
        ClusterChange[] changes =
        [
            new AddNodes(Samples.ClusterId, [Samples.HostId(6)], []),
            new RemoveNodes(Samples.ClusterId, [Samples.HostId(3)], [], [], new DrainOptions()),
            new ReplaceMaster(Samples.ClusterId, Samples.HostId(3), Samples.HostId(6), false, new DrainOptions()),
            new FreeEtcdSpace(Samples.ClusterId),
            new ChangeEtcdQuota(Samples.ClusterId, 4),
            new RecoverEtcd(Samples.ClusterId),
        ];

        foreach (var change in changes)
        {
            Assert.Equal(Why, (await Assert.ThrowsAsync<ConflictException>(() => _bench.PreviewAsync(change))).Message);
        }
    }

    [Fact]
    public async Task ReadAsync_MastersOfTwoClustersWithData_NamesBoth()
    {
        _first = Says(1, "h1").Replace("14841639068965178418", "7", StringComparison.Ordinal);

        Assert.StartsWith(
            "The masters belong to different etcd clusters: h1; h2, h3. ",
            (await ReadAsync()).ForeignEtcd?.English,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task ReadAsync_OnlyMaster_HasNoOthersToCompareWith()
    {
        var health = await ReadAsync(Samples.Cluster(masters: 1));

        Assert.Null(health.ForeignEtcd);
        Assert.True(health.HasQuorum);
    }

    [Fact]
    public async Task Glance_FirstMasterIsEmptied_IsRefusedWithTheWayOut() =>
        Assert.Equal(Why, (await Assert.ThrowsAsync<ConflictException>(GlanceAsync)).Message);

    [Fact]
    public async Task Glance_FirstMasterKnowsAllAsHealthy_AsksNoOther()
    {
        (_first, _others) = (Says(1, "h1", "h2", "h3"), host => throw new InvalidOperationException($"{host.Name} was asked."));

        Assert.Equal(["h1", "h2", "h3"], await GlanceAsync());
    }

    [Fact]
    public async Task Glance_FirstMasterSaysNothing_AsksTheOthers()
    {
        _first = "";

        Assert.Equal(["h1", "h2", "h3"], await GlanceAsync());
    }

    private HostsHealthService Service() =>
        new(new(new FakeHostStore(Enumerable.Range(1, 5).Select(Samples.Host)), _bench.Sessions), _bench.Time);

    private async Task<IEnumerable<string>> GlanceAsync() =>
        (await Service().GlanceAtEtcdAsync(Samples.Spec(), TestContext.Current.CancellationToken)).Select(m => m.Name);

    private Task<HostsHealth> ReadAsync(Cluster? cluster = null) =>
        Service().ReadAsync(cluster ?? Samples.Cluster(), null, TestContext.Current.CancellationToken);

    // What a master whose etcd responds says about itself and the members.
    private static string Says(int number, params string[] members) =>
        $"data 1\nown [{Etcdctl.Status(number, number, "3.5.30", 20480)}]\nlogged \n{Etcdctl.Members(members)}\nstatus\n[]";
}
