using ClusterPanel.Core.Monitoring;
using ClusterPanel.Core.Packages;

namespace ClusterPanel.Infrastructure.Tests.Clusters;

public sealed class MissingFileWatchTests
{
    [Fact]
    public async Task Watch_FileOfThePackageGoesAndReturns_IsDegradedInBetween()
    {
        using var bench = new WatchBench();
        var id = bench.AddClusters(1).Id;
        await bench.WatchAsync(20);
        Assert.Equal(HealthLevel.Healthy, bench.Views.Of(id).Report.Level);

        bench.Packages.Packages[0].FileState = PackageFileState.Missing;
        await bench.WatchAsync(240);
        Assert.Empty(bench.Views.Of(id).MissingFiles);
        await bench.WatchAsync(60);
        var report = bench.Views.Of(id).Report;
        Assert.Equal((HealthLevel.Degraded, Remedy.Packages), (report.Level, report.Findings[0].Remedy));

        bench.Packages.Packages[0].FileState = PackageFileState.Unchanged;
        await bench.WatchAsync(11, () => bench.Views.Show(id));
        Assert.Equal(HealthLevel.Healthy, bench.Views.Of(id).Report.Level);
    }
}
