using System.Globalization;
using ClusterPanel.EndToEnd.Faults;

namespace ClusterPanel.EndToEnd.Tests.Fixtures;

/// <summary>
/// The outcome of one point of the crash matrix. Lines are compared with the output of background commands on the host; without any they
/// are null.
/// </summary>
internal sealed record CrashRow(
    CrashPoint Point,
    bool Recovered,
    double Seconds,
    int? LinesLost,
    int? LinesDoubled,
    KubeadmWitness? Kubeadm,
    bool SaysHalfDone
)
{
    /// <summary>Heading of the table, as Markdown.</summary>
    public const string Heading = """
        | Stage | Host | Fault | When | Recovered | Seconds | Lines lost | Lines doubled | init/join started | succeeded | undone |
        |---|---|---|---|---|---|---|---|---|---|---|
        """;

    /// <summary>
    /// True if it finished by itself: each line exists once, each init and join succeeded once, and the log says what was undone.
    /// </summary>
    public bool IsGood =>
        Recovered
        && LinesLost is null or 0
        && LinesDoubled is null or 0
        && (Kubeadm is null or { Succeeded: 1, Overlapped: false } || IsRepeatedAfterPowerLoss)
        && (Kubeadm is not { Undone: > 0 } || SaysHalfDone);

    // The power failed after kubeadm's end, but before the host had recorded it. Its files may not have reached the disk.
    private bool IsRepeatedAfterPowerLoss =>
        Point is { Fault: CrashFault.Reboot, Place.When: FaultMoment.During }
        && Kubeadm is { Succeeded: 2, Undone: > 0, Overlapped: false };

    /// <summary>The row, as Markdown.</summary>
    public override string ToString() =>
        string.Create(
            CultureInfo.InvariantCulture,
            $"| {Point.Place.Stage} | {Point.Place.Host} | {Point.Fault} | {Point.Place.When.ToString().ToLowerInvariant()} "
                + $"| {(Recovered ? "yes" : "no")} | {Seconds:0.0} | {Text(LinesLost)} | {Text(LinesDoubled)} "
                + $"| {Text(Kubeadm?.Started)} | {Text(Kubeadm?.Succeeded)} | {Text(Kubeadm?.Undone)} |"
        );

    private static string Text(int? number) => number?.ToString(CultureInfo.InvariantCulture) ?? "-";
}
