using ClusterPanel.EndToEnd.Faults;

namespace ClusterPanel.EndToEnd.Tests.Fixtures;

/// <summary>
/// The simulated versions of a case of the crash matrix. Half of the cases have a current one, because the panel issues certificates in
/// another way from 1.31 on.
/// </summary>
internal static class CrashVersions
{
    /// <summary>The package that creates the cluster.</summary>
    public static Task<string> FirstAsync(CrashFault fault, FaultMoment when) =>
        LabPackage.SimulatorAsync(IsCurrent(fault, when) ? "1.33.0" : "1.20.2");

    /// <summary>The package of its upgrade.</summary>
    public static Task<string> NextAsync(CrashFault fault, FaultMoment when) =>
        LabPackage.SimulatorAsync(IsCurrent(fault, when) ? "1.34.0" : "1.21.0");

    /// <summary>Without the stages that only the other version has.</summary>
    public static IReadOnlyList<CrashPoint> PointsOfCreation(CrashFault fault, FaultMoment when) =>
        [
            .. CrashPoint
                .Everywhere(fault, when)
                .Where(p =>
                    IsCurrent(fault, when) ? p.Place.Stage is not ("etcd-probes" or "expired-leases") : p.Place.Stage != "finish-join"
                ),
        ];

    /// <summary>Each fault that has several moments gets both versions.</summary>
    public static bool IsCurrent(CrashFault fault, FaultMoment when) =>
        fault is CrashFault.KillPanel or CrashFault.Reboot or CrashFault.DiskFull or CrashFault.NetworkDown or CrashFault.TerminatePanel
            ? when == FaultMoment.During
            : when == FaultMoment.After;
}
