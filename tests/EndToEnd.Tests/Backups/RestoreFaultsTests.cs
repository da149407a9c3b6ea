using ClusterPanel.Core.Changes;
using ClusterPanel.EndToEnd.Faults;
using ClusterPanel.EndToEnd.Tests.Fixtures;

namespace ClusterPanel.EndToEnd.Tests;

/// <summary>The crash matrix of a restore. It needs a real Kubernetes, because the simulator has no snapshots.</summary>
[Slow]
public sealed class RestoreFaultsTests
{
    [Theory]
    [InlineData(nameof(CrashFault.KillPanel), nameof(FaultMoment.During))]
    [InlineData(nameof(CrashFault.KillPanel), nameof(FaultMoment.After))]
    [InlineData(nameof(CrashFault.CutSsh), nameof(FaultMoment.During))]
    [InlineData(nameof(CrashFault.Reboot), nameof(FaultMoment.During))]
    public async Task Restore_FaultInEveryStage_EndsRestored(string fault, string when)
    {
        Assert.SkipUnless(Scenario.Faults is not { } chosen || chosen.Contains($"{fault}-{when}"), "not among CLUSTERPANEL_TEST_FAULTS");
        var points = CrashPoint.EverywhereInRestore(Enum.Parse<CrashFault>(fault), Enum.Parse<FaultMoment>(when));
        await using var scenario = await Scenario.BeginAsync(3, faults: []);
        var cluster = await BackedUpCluster.CreateAsync(scenario, 1, await RealPackage.OfAsync("1.34"));

        // Only now, because the first backup has some of these stages too.
        await scenario.Panel.KillAsync();
        new FaultPlan(scenario.Panel.FaultFolder!).Write([.. points.Select(p => p.Place)]);
        await scenario.Panel.StartAsync();
        var run = new CrashRun(scenario, null, points) { ExpiresLeases = true };

        var restore = new RestoreCluster(cluster.Id, cluster.Backup.Id);
        await RestoreAsync(restore, "h1", [.. points.Where(p => p.Place.Host != "h3")]);
        await RestoreAsync(restore with { MasterHostIds = [cluster.Hosts[2].Id] }, "h3", [.. points.Where(p => p.Place.Host == "h3")]);

        async Task RestoreAsync(RestoreCluster change, string master, IReadOnlyList<CrashPoint> reached)
        {
            var deployment = await scenario.StartAsync(change);
            await run.FinishAsync(deployment, cluster.Hosts, BackedUpCluster.Limit);
            Assert.All(reached, p => Assert.NotNull(new FaultPlan(scenario.Panel.FaultFolder!).ReachedAt(p.Place)));
            await cluster.IsRestoredAsync(master, [master, "h2"], keepsPod: fault == nameof(CrashFault.Reboot) ? null : true);
        }
    }
}
