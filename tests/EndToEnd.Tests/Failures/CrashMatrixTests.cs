using ClusterPanel.EndToEnd.Faults;
using ClusterPanel.EndToEnd.Tests.Fixtures;

namespace ClusterPanel.EndToEnd.Tests;

/// <summary>
/// The creation of a cluster is disturbed in every stage and must finish by itself. Every init and join succeeds once, no two run at the
/// same time, and the log has neither gaps nor duplicates. ./test --full runs the whole matrix, ./test a part of each fault.
/// </summary>
public sealed class CrashMatrixTests
{
    public static TheoryData<string, string> Whole =>
        new()
        {
            { nameof(CrashFault.KillPanel), nameof(FaultMoment.Before) },
            { nameof(CrashFault.KillPanel), nameof(FaultMoment.During) },
            { nameof(CrashFault.KillPanel), nameof(FaultMoment.After) },
            { nameof(CrashFault.TerminatePanel), nameof(FaultMoment.During) },
            { nameof(CrashFault.CutSsh), nameof(FaultMoment.During) },
            { nameof(CrashFault.CutSsh), nameof(FaultMoment.After) },
            { nameof(CrashFault.NetworkDown), nameof(FaultMoment.During) },
            { nameof(CrashFault.NetworkDown), nameof(FaultMoment.After) },
            { nameof(CrashFault.Reboot), nameof(FaultMoment.During) },
            { nameof(CrashFault.Reboot), nameof(FaultMoment.After) },
            { nameof(CrashFault.DiskFull), nameof(FaultMoment.Before) },
            { nameof(CrashFault.DiskFull), nameof(FaultMoment.During) },
            { nameof(CrashFault.DatabaseDown), nameof(FaultMoment.During) },
            { nameof(CrashFault.DatabaseDown), nameof(FaultMoment.After) },
        };

    [Theory]
    [MemberData(nameof(Whole))]
    [Trait(nameof(Load), Load.Light)]
    [Slow]
    public async Task Create_FaultInEveryStage_FinishesByItself(string fault, string when)
    {
        Assert.SkipUnless(Scenario.Faults is not { } chosen || chosen.Contains($"{fault}-{when}"), "not among CLUSTERPANEL_TEST_FAULTS");
        var (what, moment) = (Enum.Parse<CrashFault>(fault), Enum.Parse<FaultMoment>(when));
        // Every killed panel would wait the same time for its lease, so one case measures it.
        var expiresLeases = what == CrashFault.KillPanel && moment != FaultMoment.During;
        await RunAsync(CrashVersions.PointsOfCreation(what, moment), await CrashVersions.FirstAsync(what, moment), expiresLeases);
    }

    [Fact]
    public async Task Create_FaultsInTheMiddle_FinishesByItself() =>
        await RunAsync([
            CrashPoint.At("kernel-settings", "h4", CrashFault.CutSsh, FaultMoment.During),
            CrashPoint.At("import-images", "h4", CrashFault.TerminatePanel, FaultMoment.During),
            CrashPoint.At("kubeadm-init", "h1", CrashFault.DiskFull, FaultMoment.During),
            CrashPoint.At("join-control-plane", "h2", CrashFault.KillPanel, FaultMoment.During),
            CrashPoint.At("join-control-plane", "h3", CrashFault.DatabaseDown, FaultMoment.During),
            CrashPoint.At("join-worker", "h4", CrashFault.NetworkDown, FaultMoment.During),
            CrashPoint.At("verify-cluster", "h1", CrashFault.KillPanel, FaultMoment.After),
        ]);

    [Fact]
    [Slow]
    public async Task Create_PanelKilledWithARealKubernetes_FinishesByItself()
    {
        Assert.SkipWhen(RealPackage.Missing is not null, RealPackage.Missing ?? "");
        await RunAsync(
            [
                CrashPoint.At("kubeadm-init", "h1", CrashFault.KillPanel, FaultMoment.During),
                CrashPoint.At("join-control-plane", "h2", CrashFault.KillPanel, FaultMoment.During),
                CrashPoint.At("join-control-plane", "h3", CrashFault.KillPanel, FaultMoment.During),
                CrashPoint.At("join-worker", "h4", CrashFault.KillPanel, FaultMoment.During),
            ],
            await RealPackage.AnyAsync()
        );
    }

    private static async Task RunAsync(IReadOnlyList<CrashPoint> points, string? package = null, bool expiresLeases = false)
    {
        var rows = await CrashRun.CreateAsync(points, package, expiresLeases);

        await CrashTable.AppendAsync(rows);
        Assert.All(rows, row => Assert.True(row.IsGood, $"{row}{(row.SaysHalfDone ? "" : " (the log names nothing half-done)")}"));
    }
}
