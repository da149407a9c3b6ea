using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.Core.Tests.Fakes;

namespace ClusterPanel.Core.Tests.Changes;

public sealed class ReturnedHostsTests
{
    private static readonly string Own = $"owner {Samples.PanelId} {Samples.ClusterId}\n";
    private static readonly string Sharing = Own + "unit floating-ip\n";

    private readonly SteppingTime _time = new();
    private readonly FakeSessions _sessions = new();
    private readonly Cluster _cluster = Samples.Cluster();
    private readonly FakeDeploymentStore _store;
    private readonly ReturnedHosts _returned;

    // h1 and h2 have left with a plan that announced it, and h3 with an earlier one.
    public ReturnedHostsTests()
    {
        var members = _cluster.Spec.Members;
        var left = members.Take(3).Select(m => m with { SwitchesOffOnReturn = m.HostName != "h3" });
        _cluster.Spec = _cluster.Spec with { Members = [.. members.Skip(3)], NotCleaned = [.. left], FloatingIp = Samples.FloatingIp };
        _store = new FakeDeploymentStore(_time);
        var hosts = new FakeHostStore(Enumerable.Range(1, 5).Select(Samples.Host));
        _returned = new(new NodeConnections(hosts, _sessions, new(hosts, _time), _time), new(Samples.PanelId, "panel-1"));
    }

    [Fact]
    public void Awaited_HostOfAnEarlierPlan_IsLeftToUsers() =>
        Assert.Equal(["h1", "h2"], ReturnedHosts.Awaited(_cluster.Spec).Select(m => m.HostName));

    [Fact]
    public async Task LookAsync_HostReturnsWithItsUnit_SwitchesItOffOnceForEachReturn()
    {
        Assert.Equal(TimeSpan.FromSeconds(2), await LookAsync(1, null));
        await LookAsync(1, Sharing);
        End();
        Assert.Equal(TimeSpan.FromSeconds(30), await LookAsync(1, Sharing));

        var deployment = Assert.Single(_store.Deployments.Values);
        Assert.Equal((DeploymentKind.SwitchOffFloatingIps, "panel"), (deployment.Kind, deployment.CreatedBy));
        Assert.Equal(["switch-off-floating-ips h1"], Stages(deployment));

        await LookAsync(1, null);
        await LookAsync(1, Sharing);
        Assert.Equal(2, _store.Deployments.Count);
    }

    [Theory]
    [InlineData("owner aaaaaaaa-0000-4000-8000-000000000001 bbbbbbbb-0000-4000-8000-000000000002\napi-server runs")]
    [InlineData("owner aaaaaaaa-0000-4000-8000-000000000009 bbbbbbbb-0000-4000-8000-000000000002\nunit floating-ip")]
    [InlineData("owner aaaaaaaa-0000-4000-8000-000000000001 bbbbbbbb-0000-4000-8000-000000000009\nunit floating-ip")]
    [InlineData("owner \nunit gateway-ip")]
    public async Task LookAsync_UnitsAreOffOrTheHostIsAnothers_StartsNothing(string answer)
    {
        await LookAsync(1, answer);

        Assert.Empty(_store.Deployments);
    }

    [Fact]
    public async Task LookAsync_AnotherDeploymentRunsAndThenStops_SwitchesAllOffWithoutEndingIt()
    {
        var upgrade = Deployment.Queued(_cluster, DeploymentKind.UpgradeCluster, "olga", Samples.Now);
        _store.Deployments[upgrade.Id] = upgrade;
        await LookAsync(1, Sharing);
        await LookAsync(2, Sharing);
        Assert.Single(_store.Deployments);

        upgrade.Status = DeploymentStatus.Failed;
        await LookAsync(1, Sharing);

        var started = _store.Deployments.Values.Single(d => d != upgrade);
        Assert.Equal(["switch-off-floating-ips h1", "switch-off-floating-ips h2"], Stages(started));
        Assert.False(started.Kind.SupersedesStopped());
    }

    private IEnumerable<string> Stages(Deployment deployment) =>
        _store.Plans[deployment.Id].Stages.SelectMany(s => s.Hosts, (s, h) => $"{s.Step} {h.Member.HostName}");

    private void End() => _store.Deployments.Values.ToList().ForEach(d => d.Status = DeploymentStatus.Succeeded);

    // Without an answer, the host is off.
    private Task<TimeSpan> LookAsync(int host, string? answer)
    {
        _sessions.Respond = (h, _, _) => Task.FromResult(FakeSessions.Ok(answer ?? throw new HostUnreachableException(h.Name, "no route")));
        return _returned.LookAsync(_cluster, _cluster.Spec.NotCleaned[host - 1], new(_store, _time), TestContext.Current.CancellationToken);
    }
}
