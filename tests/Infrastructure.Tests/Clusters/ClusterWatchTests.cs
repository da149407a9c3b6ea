using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Monitoring;

namespace ClusterPanel.Infrastructure.Tests.Clusters;

public sealed class ClusterWatchTests : IDisposable
{
    private readonly WatchBench _bench = new();

    private Cluster First => _bench.Clusters.Clusters[0];

    private ClusterMember Master => First.Spec.Members[0];

    private ClusterMember Worker => First.Spec.Members[3];

    private ClusterView View => _bench.Views.Of(First.Id);

    private DateTimeOffset Now => _bench.Time.GetUtcNow();

    public void Dispose() => _bench.Dispose();

    [Fact]
    public async Task ReadClusters_OneCluster_IsReadAllTheTime()
    {
        await StartAsync(1);

        Assert.Equal((4, 2), await CountReadingsAsync(60));
        _bench.Views.Show(First.Id);
        Assert.Equal((12, 2), await CountReadingsAsync(60));
    }

    [Fact]
    public async Task ReadClusters_AThousandHostsThatNobodyLooksAt_AreReadInTurnAndRarely()
    {
        await StartAsync(100);

        var (nodes, hosts) = await CountReadingsAsync(3600);

        Assert.InRange(nodes, 4150, 4350);
        Assert.InRange(hosts, 80, 100);
        Assert.All(_bench.Clusters.Clusters, c => Assert.InRange(Now - ReadAt(c), TimeSpan.Zero, TimeSpan.FromMinutes(69)));
        await HasOpenSessionsAsync(300);
    }

    [Fact]
    public async Task ReadClusters_OneOfManyIsLookedAt_IsReadBeforeTheOthers()
    {
        await StartAsync(100);
        var shown = _bench.Clusters.Clusters.MaxBy(ReadAt)!;

        _bench.Views.Show(shown.Id);
        await _bench.WatchAsync(60);

        Assert.InRange(Now - ReadAt(shown), TimeSpan.Zero, TimeSpan.FromSeconds(40));
    }

    [Theory]
    [InlineData(1, 7)]
    [InlineData(21, 0)]
    public async Task ReadClusters_SomeOfManyAreLookedAt_KeepsTheirWorkersConnectedIfTheyAreFew(int shown, int workers)
    {
        await StartAsync(30);

        _bench.Clusters.Clusters[..shown].ForEach(c => _bench.Views.Show(c.Id));
        await _bench.WatchAsync(50);
        await HasOpenSessionsAsync(90 + workers);

        await _bench.WatchAsync(20);
        await HasOpenSessionsAsync(90);
    }

    [Fact]
    public async Task ReadClusters_ReadingsOfManyClustersAreSlow_DoNotPileUp()
    {
        _bench.AddClusters(30);
        _bench.Hosts.Hosts.ForEach(h => _bench.Delays[h.Name] = 25);

        await _bench.WatchAsync(45);

        Assert.InRange(_bench.Clusters.Clusters.Count(c => _bench.Views.Of(c.Id).Health is not null), 1, 4);
    }

    // A page needs two more seconds to show it.
    [Theory]
    [InlineData(1, true, 13)]
    [InlineData(1, false, 30)]
    [InlineData(100, true, 13)]
    [InlineData(100, false, 120)]
    public async Task ReadClusters_MasterLosesPowerJustAfterItsProbe_IsFoundInTime(int clusters, bool isShown, int seconds)
    {
        await StartAsync(clusters);
        _ = isShown ? _bench.Views.Show(First.Id) : null;
        await NextProbeAsync();

        _bench.CutPower(Master);
        await _bench.WatchAsync(seconds - 1);

        Assert.Equal((HealthLevel.Degraded, Master.HostId), (View.Report.Level, Assert.Single(View.Report.Findings).HostId));
        Assert.Equal((ApiServerState.Silent, true), (View.ProbeOf(Master)!.Api, View.ProbeOf(Master)!.Error?.MayBeOff));
    }

    [Fact]
    public async Task ReadClusters_MasterReturns_IsReadyAgain()
    {
        await StartAsync(1);
        _bench.CutPower(Master);
        await _bench.WatchAsync(60);
        Assert.Equal(HostCondition.Failing, _bench.Hosts.Hosts[0].Condition);

        _bench.Delays.Clear();
        _bench.ApiCodes.Clear();
        await _bench.WatchAsync(60);

        Assert.True(View.ProbeOf(Master)!.IsGood);
        Assert.Equal(HostCondition.Usable, _bench.Hosts.Hosts[0].Condition);
    }

    [Theory]
    [InlineData(3, ApiServerState.Ready)]
    [InlineData(10, ApiServerState.Unknown)]
    public async Task ReadClusters_OnlyThePanelsAccessIsCut_DoesNotCallMastersDead(int hosts, ApiServerState seen)
    {
        await StartAsync(1);

        First.Spec.Members.Take(hosts).ToList().ForEach(_bench.CutAccess);
        await _bench.WatchAsync(40);

        Assert.Equal([(seen, true), (seen, true), (seen, true)], View.Probes.Select(p => (p.Api, p.Error is not null)));
        Assert.Equal(HealthLevel.Unknown, View.Report.Level);
    }

    [Fact]
    public async Task ReadClusters_HostsAreSlow_StaysHealthy()
    {
        await StartAsync(1);

        (_bench.Delays[Master.HostName], _bench.Delays[Worker.HostName]) = (15, 25);

        await _bench.WatchAsync(120, () => Assert.Equal((HealthLevel.Healthy, 0), (View.Report.Level, View.Report.Findings.Count)));
    }

    [Fact]
    public async Task ReadClusters_ApiServerIsNotReadyOnce_StaysHealthy()
    {
        await StartAsync(1);
        await NextProbeAsync();

        _bench.ApiCodes[Master.HostName] = "500";
        await NextProbeAsync();
        _bench.ApiCodes.Clear();

        await _bench.WatchAsync(30, () => Assert.True(View.ProbeOf(Master)!.IsGood));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task ReadClusters_CheapReadingChangesAmongManyClusters_ReadsTheHosts(bool isEtcdAlarm)
    {
        await StartAsync(100);
        var (cluster, start) = (_bench.Clusters.Clusters.MaxBy(ReadAt)!, Now);

        _bench.EtcdCode = isEtcdAlarm ? "503" : "200";
        _bench.Api.NotReady.Add(isEtcdAlarm ? "" : cluster.Spec.Members[5].NodeName);
        await _bench.WatchAsync(120);

        Assert.True(ReadAt(cluster) >= start);
    }

    [Fact]
    public async Task ReadClusters_ListsOfPodsKeepFailing_IsUnknownOnceTheCountsAreOld()
    {
        await StartAsync(1);
        (var counts, _bench.Api.Workloads) = (_bench.Api.Workloads, null);
        await _bench.WatchAsync(150);
        Assert.Equal(HealthLevel.Healthy, View.Report.Level);

        await _bench.WatchAsync(100);
        Assert.Equal((HealthLevel.Unknown, "Health.PodsUnread"), (View.Report.Level, View.Report.Findings[0].Text.Code));

        _bench.Api.Workloads = counts;
        await _bench.WatchAsync(20);
        Assert.Equal(HealthLevel.Healthy, View.Report.Level);
    }

    [Fact]
    public async Task ReadClusters_DeadMasterAndWorker_DoNotDelayTheReadingOfTheOthers()
    {
        _bench.AddClusters(1);
        await _bench.WatchAsync(1);
        _bench.CutPower(Master);
        _bench.CutPower(Worker);
        await _bench.WatchAsync(90);
        var asked = Now;

        _bench.Views.Ask(First.Id);
        await _bench.WatchAsync(5);

        Assert.True(View.Health!.BeganAt >= asked);
        Assert.Equal([Master, Worker], View.Health.Unreachable.Select(u => u.Host));
    }

    [Fact]
    public async Task ReadClusters_MasterRefusesThePassword_TriesItRarely()
    {
        await StartAsync(1);
        var logins = 0;
        _bench.Sessions.OnOpen = h => _ = h.Id == Master.HostId ? throw new HostAuthenticationException(h.Name, $"No {++logins}.") : 0;

        await _bench.WatchAsync(60);

        Assert.InRange(logins, 1, 2);
    }

    [Fact]
    public async Task ReadClusters_ClusterIsRemoved_ReleasesItsConnections()
    {
        await StartAsync(1);
        await HasOpenSessionsAsync(10);

        _bench.Clusters.Clusters.Clear();
        await _bench.WatchAsync(3);

        await HasOpenSessionsAsync(0);
    }

    [Fact]
    public async Task ReadClusters_AskedAgainAndAgain_ReadsEditsByHandOnce()
    {
        await StartAsync(1);
        var asked = Now;
        Assert.True(View.Edits!.ReadAt < asked.AddMinutes(-4));

        _bench.Views.Ask(First.Id);
        await _bench.WatchAsync(60, () => _bench.Views.Ask(First.Id));

        Assert.Equal(asked, View.Edits!.ReadAt);
    }

    [Fact]
    public async Task ReadClusters_ReadingOfEditsThrows_SaysThatTheyAreUnread()
    {
        _bench.AddClusters(1);
        _bench.Sessions.OnOpen = _ => throw new InvalidOperationException();

        await _bench.WatchAsync(1);

        Assert.Contains("could not look for edits", Assert.Single(View.Edits!.Unread).English, StringComparison.Ordinal);
    }

    [Fact]
    public async Task ReadClusters_AfterADeployment_ReadsEditsByHandAndCertificates()
    {
        await StartAsync(1);

        var certificates = View.Certificates;
        First.Succeed(First.Spec, Now);
        await _bench.WatchAsync(3);

        Assert.Equal(First.Version, View.Edits!.ClusterVersion);

        // The next reading can begin only after the thread of the first has ended it.
        for (var second = 0; second < 600 && View.Certificates == certificates; second++)
        {
            await _bench.WatchAsync(1);
            await Task.Delay(50, TestContext.Current.CancellationToken);
        }

        await NewCertificatesAsync(First, certificates);
    }

    [Fact]
    public async Task ReadClusters_CertificateOfAMasterChanges_ReadsThemWithinAMinute()
    {
        await StartAsync(1);
        var certificates = View.Certificates;

        _bench.CertificatesHash = "second";
        await _bench.WatchAsync(60);

        await NewCertificatesAsync(First, certificates);
    }

    [Fact]
    public async Task ReadClusters_ClockIsSetBack_GoesOn()
    {
        await StartAsync(1);

        _bench.Time.AdjustTime(Now.AddHours(-1));

        Assert.Equal((4, 2), await CountReadingsAsync(60));
    }

    private DateTimeOffset ReadAt(Cluster cluster) => _bench.Views.Of(cluster.Id).Health!.ReadAt;

    private async Task StartAsync(int clusters)
    {
        _bench.AddClusters(clusters);
        await _bench.WatchAsync(260);
        await Task.WhenAll(_bench.Clusters.Clusters.Select(c => NewCertificatesAsync(c, null)));
        await _bench.WatchAsync(40);
        Assert.DoesNotContain(View.Report.Findings, f => f.Key != HealthFinding.VersionKey);
        Assert.All(_bench.Clusters.Clusters, c => Assert.Equal(HealthLevel.Healthy, _bench.Views.Of(c.Id).Report.Level));
    }

    // They are read on another thread.
    private Task<ClusterView> NewCertificatesAsync(Cluster cluster, ClusterCertificates? old) =>
        _bench
            .Views.OnceAsync(cluster.Id, v => v.Certificates != old, TestContext.Current.CancellationToken)
            .WaitAsync(TimeSpan.FromMinutes(5), TestContext.Current.CancellationToken);

    // All masters of a cluster are probed in the same second.
    private async Task NextProbeAsync()
    {
        for (var start = Now; View.Probes[^1].BeganAt < start; await _bench.WatchAsync(1))
        {
            Assert.True(Now < start.AddMinutes(2));
        }
    }

    // Returns how often the nodes of a cluster were read through its API, and its hosts over SSH.
    private async Task<(int Nodes, int Hosts)> CountReadingsAsync(int seconds)
    {
        var (before, hosts) = (_bench.Api.Reads.Count, 0);
        await _bench.WatchAsync(seconds, () => hosts += _bench.Clusters.Clusters.Count(c => ReadAt(c) == Now));
        return (_bench.Api.Reads.Count - before, hosts);
    }

    // Another thread may still read certificates. The clock stands still meanwhile, so no kept connection ends.
    private Task HasOpenSessionsAsync(int count) => Eventually.TrueAsync(() => _bench.Sessions.Open == count);
}
