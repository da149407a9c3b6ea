using System.Globalization;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Kubernetes;

namespace ClusterPanel.Web.Components.Controls;

/// <summary>Formats numbers, times and lists.</summary>
public static class Show
{
    /// <summary>"4.2 s", "3 min 05 s", "2 h 07 min", "3 d 4 h".</summary>
    public static string Duration(TimeSpan time) =>
        time switch
        {
            _ when time < TimeSpan.Zero => "0 s",
            _ when time.TotalSeconds < 10 => string.Create(CultureInfo.InvariantCulture, $"{time.TotalSeconds:0.0} s"),
            _ when time.TotalMinutes < 1 => string.Create(CultureInfo.InvariantCulture, $"{(int)time.TotalSeconds} s"),
            _ when time.TotalHours < 1 => string.Create(CultureInfo.InvariantCulture, $"{(int)time.TotalMinutes} min {time.Seconds:00} s"),
            _ when time.TotalDays >= 2 => string.Create(CultureInfo.InvariantCulture, $"{time.Days} d {time.Hours} h"),
            _ => string.Create(CultureInfo.InvariantCulture, $"{(int)time.TotalHours} h {time.Minutes:00} min"),
        };

    /// <summary>"4 s ago", "3 min ago", "2 h ago", "5 days ago".</summary>
    public static string Ago(DateTimeOffset moment, TimeProvider time) =>
        (time.GetUtcNow() - moment) switch
        {
            { TotalMinutes: < 1 } age => string.Create(CultureInfo.InvariantCulture, $"{Math.Max(0, age.Seconds)} s ago"),
            { TotalHours: < 1 } age => string.Create(CultureInfo.InvariantCulture, $"{age.Minutes} min ago"),
            { TotalDays: < 2 } age => string.Create(CultureInfo.InvariantCulture, $"{(int)age.TotalHours} h ago"),
            var age => string.Create(CultureInfo.InvariantCulture, $"{age.Days} days ago"),
        };

    /// <summary>"253.1 MB".</summary>
    public static string Bytes(long bytes) =>
        bytes switch
        {
            < 1_000 => string.Create(CultureInfo.InvariantCulture, $"{bytes} B"),
            < 1_000_000 => string.Create(CultureInfo.InvariantCulture, $"{bytes / 1e3:0.0} kB"),
            < 1_000_000_000 => string.Create(CultureInfo.InvariantCulture, $"{bytes / 1e6:0.0} MB"),
            _ => string.Create(CultureInfo.InvariantCulture, $"{bytes / 1e9:0.00} GB"),
        };

    /// <summary>"7.8 GiB".</summary>
    public static string MiB(long mib) =>
        mib < 1024
            ? string.Create(CultureInfo.InvariantCulture, $"{mib} MiB")
            : string.Create(CultureInfo.InvariantCulture, $"{mib / 1024.0:0.0} GiB");

    /// <summary>Date and time to the minute, in the panel's time zone.</summary>
    public static string Moment(DateTimeOffset moment, TimeProvider time) =>
        Local(moment, time).ToString("yyyy-MM-dd HH:mm", CultureInfo.InvariantCulture);

    /// <summary>Until when the Kubernetes project publishes patches: "until 2027-02-28", "ended on 2022-02-28" or "unknown".</summary>
    public static string Support(KubernetesVersion version, TimeProvider time)
    {
        if (version.Release.SupportEnds is not { } end)
        {
            return "unknown";
        }

        var over = end < DateOnly.FromDateTime(time.GetUtcNow().UtcDateTime);
        return string.Create(CultureInfo.InvariantCulture, $"{(over ? "ended on" : "until")} {end:yyyy-MM-dd}");
    }

    /// <summary>Time of day to the millisecond, in the panel's time zone.</summary>
    public static string Clock(DateTimeOffset moment, TimeProvider time) =>
        Local(moment, time).ToString("HH:mm:ss.fff", CultureInfo.InvariantCulture);

    /// <summary>"h1, h2", or "50 hosts" if there are more than four.</summary>
    public static string Hosts(IEnumerable<string> names)
    {
        var all = names.ToList();
        return all.Count <= 4 ? string.Join(", ", all) : string.Create(CultureInfo.InvariantCulture, $"{all.Count} hosts");
    }

    /// <summary>"Master" or "Worker".</summary>
    public static string Role(NodeRole role) => role == NodeRole.ControlPlane ? "Master" : "Worker";

    /// <summary>A node's name, and its host's name in the inventory if that differs.</summary>
    public static string Node(ClusterMember member) =>
        member.NodeName == member.HostName ? member.NodeName : $"{member.NodeName} ({member.HostName})";

    private static DateTimeOffset Local(DateTimeOffset moment, TimeProvider time) => TimeZoneInfo.ConvertTime(moment, time.LocalTimeZone);
}
