using ClusterPanel.Core.Monitoring;
using Microsoft.Extensions.Time.Testing;
using static ClusterPanel.Core.Monitoring.HealthLevel;

namespace ClusterPanel.Infrastructure.Tests.Persistence;

public abstract class HealthHistoryTests(IDatabases databases) : DatabaseTests(databases)
{
    private readonly FakeTimeProvider _time = new(Sample.Noon);
    private readonly Dictionary<int, (ClusterViews Views, HealthRecorder Recorder)> _panels = [];
    private Guid? _cluster;

    private IHealthHistoryStore Store => Panel.Get<IHealthHistoryStore>();

    [Fact]
    public async Task Record_ShortOutage_IsKeptToTheSecond()
    {
        await WatchAsync(63, Healthy);
        await WatchAsync(2, Down);
        await WatchAsync(60, Degraded);

        Assert.Equal("Healthy 0-63, Down 63-65, Degraded 65-", await HistoryAsync());
    }

    [Fact]
    public async Task Record_PanelCannotSeeTheCluster_IsUnknownFromThen()
    {
        await WatchAsync(13, Healthy);
        await WatchAsync(60, Unknown);
        await WatchAsync(1, Healthy);

        Assert.Equal("Healthy 0-13, Unknown 13-73, Healthy 73-", await HistoryAsync());
    }

    [Fact]
    public async Task Record_PanelIsKilledAndStartedAgain_LeavesAGap()
    {
        await WatchAsync(25, Healthy);
        await WatchAsync(5);
        await WatchAsync(60, null, Healthy);
        await WatchAsync(60);

        Assert.Equal("Healthy 0-20, off 20-30, Healthy 30-80, off 80-", await HistoryAsync());
    }

    [Fact]
    public async Task Record_PanelWasSuspended_LeavesAGap()
    {
        await WatchAsync(11, Healthy);
        await WatchAsync(89);
        await WatchAsync(1, Healthy);

        Assert.Equal("Healthy 0-10, off 10-100, Healthy 100-", await HistoryAsync());
    }

    [Fact]
    public async Task Record_PanelWasStopped_TheNextOneWritesAtOnce()
    {
        await WatchAsync(25, Healthy);
        await _panels[0].Recorder.StopAsync(Stop);
        await WatchAsync(5);
        await WatchAsync(1, null, Down);

        Assert.Equal("Healthy 0-25, off 25-30, Down 30-", await HistoryAsync());
    }

    [Fact]
    public async Task Record_TwoPanelsDisagree_OnlyOneWrites()
    {
        await WatchAsync(60, Healthy, Degraded);
        await WatchAsync(60, Down, Healthy);

        Assert.Equal("Healthy 0-60, Down 60-", await HistoryAsync());
    }

    [Fact]
    public async Task Record_OneOfTwoPanelsIsBlindOrKilled_TheOtherContinues()
    {
        await WatchAsync(61, Unknown, Healthy);
        await WatchAsync(22, Healthy, Healthy);
        await WatchAsync(63, Healthy, Unknown);
        await WatchAsync(24, Healthy, Healthy);
        await WatchAsync(65, null, Healthy, Unknown);

        Assert.Equal("Healthy 0-", await HistoryAsync());
    }

    [Fact]
    public async Task Record_BothPanelsAreBlindUntilOneSees_HasOneUnknownPeriod()
    {
        await WatchAsync(20, Healthy, Healthy);
        await WatchAsync(100, Unknown, Unknown);
        await WatchAsync(100, Unknown, Healthy);

        Assert.Equal("Healthy 0-20, Unknown 20-120, Healthy 120-", await HistoryAsync());
    }

    [Fact]
    public async Task Add_ManyPanelsAtOnce_StoresOnePeriodCompletely()
    {
        var (cluster, deployment) = await Panel.AddClusterAsync();
        var finding = new HealthFinding("host", Down, deployment.InTheWay) { Remedy = Remedy.Replace, HostId = Guid.NewGuid() };
        var period = new HealthPeriod(cluster.Id, Down, [finding], Sample.Noon, Sample.Noon);
        Task RaceAsync(HealthPeriod? previous) =>
            Task.WhenAll(Enumerable.Range(0, 4).Select(_ => Task.Run(() => Store.AddAsync(period, previous, Stop), Stop)));

        await RaceAsync(null);
        await RaceAsync(Assert.Single(await Store.ListLatestAsync(Stop)));

        var stored = await Store.ListAsync(cluster.Id, Sample.Noon.AddDays(-1), Stop);
        Assert.Equal([false, true], stored.Select(p => p.IsLatest));
        Assert.Equal(finding, Assert.Single(stored[1].Findings));
        Assert.Equal(finding.Text.Code, stored[1].Findings[0].Text.Code);
    }

    [Fact]
    public async Task Record_ClusterWasRemoved_HasNoHistory()
    {
        await WatchAsync(1, Healthy);
        await Panel.ExecuteAsync($"""DELETE FROM "Clusters" """);
        await WatchAsync(1, Down);

        Assert.Equal("", await HistoryAsync());
    }

    [Fact]
    public async Task RemoveOld_PeriodReachesIntoTheKeptTime_Stays()
    {
        await WatchAsync(10, Down);
        await WatchAsync(30, Healthy);

        await Store.RemoveOldAsync(Sample.Noon.AddSeconds(20), Stop);

        Assert.Equal("Healthy 10-", await HistoryAsync());
    }

    [Fact]
    public async Task List_TimeIsInAGap_BeginsWithThePeriodBefore()
    {
        await WatchAsync(5, Down);
        await WatchAsync(5, Degraded);
        await WatchAsync(90);
        await WatchAsync(1, Healthy);

        Assert.Equal([Degraded, Healthy], (await Store.ListAsync(_cluster!.Value, Sample.Noon.AddSeconds(50), Stop)).Select(p => p.Level));
    }

    // Each level is what one panel sees; with null, it does not run. The text of a finding changes every second.
    private async Task WatchAsync(int seconds, params HealthLevel?[] levels)
    {
        _cluster ??= (await Panel.AddClusterAsync()).Cluster.Id;
        for (var second = 0; second < seconds; second++)
        {
            foreach (var (index, level) in levels.Index().Where(l => l.Item is not null).Select(l => (l.Index, l.Item!.Value)))
            {
                var views = new ClusterViews();
                _panels.TryAdd(index, (views, new HealthRecorder(Store, views, _time)));
                var report = new HealthReport(level, _time.GetUtcNow(), level == Healthy ? [] : [new("cause", level, $"For {second} s.")]);
                _panels[index].Views.Set(_cluster.Value, v => v with { Report = report });
                await _panels[index].Recorder.RecordAsync(Stop);
            }

            _time.Advance(TimeSpan.FromSeconds(1));
        }
    }

    private async Task<string> HistoryAsync()
    {
        static string Name(HistoryEntry entry) => entry is { Level: Unknown, Findings: [] } ? "off" : $"{entry.Level}";
        static double? Second(DateTimeOffset? moment) => (moment - Sample.Noon)?.TotalSeconds;
        var entries = HistoryEntry.Of(await Store.ListAsync(_cluster!.Value, Sample.Noon, Stop), _time.GetUtcNow());
        return string.Join(", ", entries.Select(e => $"{Name(e)} {Second(e.From)}-{Second(e.To)}"));
    }
}
