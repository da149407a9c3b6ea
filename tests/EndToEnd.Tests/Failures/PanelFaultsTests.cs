using ClusterPanel.EndToEnd.Faults;
using ClusterPanel.EndToEnd.Tests.Fixtures;

namespace ClusterPanel.EndToEnd.Tests;

/// <summary>The panel or its database fails in every stage of a maintenance and of an upgrade.</summary>
[Trait(nameof(Load), Load.Light)]
[Slow]
public sealed class PanelFaultsTests
{
    [Theory]
    [InlineData(nameof(CrashFault.KillPanel), nameof(FaultMoment.Before))]
    [InlineData(nameof(CrashFault.KillPanel), nameof(FaultMoment.During))]
    [InlineData(nameof(CrashFault.KillPanel), nameof(FaultMoment.After))]
    [InlineData(nameof(CrashFault.DatabaseDown), nameof(FaultMoment.During))]
    public async Task MaintainAndUpgrade_PanelFailsInEveryStage_FinishByThemselves(string fault, string when) =>
        await DisturbedCluster.RunAsync(Enum.Parse<CrashFault>(fault), Enum.Parse<FaultMoment>(when));
}
