using ClusterPanel.EndToEnd.Faults;
using ClusterPanel.EndToEnd.Tests.Fixtures;

namespace ClusterPanel.EndToEnd.Tests;

/// <summary>A host fails in every stage of a maintenance and of an upgrade.</summary>
[Trait(nameof(Load), Load.Light)]
[Slow]
public sealed class HostFaultsTests
{
    [Theory]
    [InlineData(nameof(CrashFault.CutSsh))]
    [InlineData(nameof(CrashFault.NetworkDown))]
    [InlineData(nameof(CrashFault.Reboot))]
    [InlineData(nameof(CrashFault.DiskFull))]
    public async Task MaintainAndUpgrade_HostFailsInEveryStage_FinishByThemselves(string fault) =>
        await DisturbedCluster.RunAsync(Enum.Parse<CrashFault>(fault), FaultMoment.During);
}
