using System.Globalization;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Preflight;

/// <summary>
/// Measures how long a master's disk takes to store a small write, as etcd needs it for every change. The measurement writes 230 kB, and
/// ends after five seconds at the latest.
/// </summary>
internal static class EtcdDiskScript
{
    // The 99th percentile then tolerates one write that something else has delayed.
    private const int Writes = 100;
    private const int MaxSeconds = 60;

    /// <summary>The command that prints the duration of each write.</summary>
    /// <param name="dataDirectory">The cluster's data directory, or null.</param>
    public static HostCommand For(string? dataDirectory) =>
        new(
            PreflightMessages.MeasureEtcdDisk,
            ShellScript.Text("measure-etcd-disk", ("WRITES", Writes), ("FOLDER", dataDirectory ?? "/var/lib/etcd")),
            TimeSpan.FromSeconds(30)
        );

    /// <summary>The 99th percentile of the durations. Null if the host could not measure them.</summary>
    /// <exception cref="HostAnswerException">A value is impossible.</exception>
    public static TimeSpan? Parse(string hostName, CommandResult result) =>
        HostAnswer.Read<TimeSpan?>(hostName, PreflightMessages.EtcdDisk, result.Output, output =>
        {
            var seconds = HostAnswer.Lines(output)["sync"].Take(Writes).Select(Seconds).Order().ToList();
            return seconds.Count == 0 ? null : TimeSpan.FromSeconds((double)seconds[(seconds.Count * 99 + 99) / 100 - 1]);
        });

    // dd prints short durations with an exponent.
    private static decimal Seconds(string text) =>
        decimal.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out var seconds) && seconds is >= 0 and <= MaxSeconds
            ? seconds
            : throw new MalformedException(HostsMessages.FieldOutOfRange("sync", 0, MaxSeconds));
}
