using System.Globalization;
using ClusterPanel.Core;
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
            _ when time < TimeSpan.Zero => T("{0} s", 0),
            _ when time.TotalSeconds < 10 => T("{0:0.0} s", time.TotalSeconds),
            _ when time.TotalMinutes < 1 => T("{0} s", (int)time.TotalSeconds),
            _ when time.TotalHours < 1 => T("{0} min {1:00} s", (int)time.TotalMinutes, time.Seconds),
            _ when time.TotalDays >= 2 => T("{0} d {1} h", time.Days, time.Hours),
            _ => T("{0} h {1:00} min", (int)time.TotalHours, time.Minutes),
        };

    /// <summary>"4 s ago", "3 min ago", "2 h ago", "5 days ago".</summary>
    public static string Ago(DateTimeOffset moment, TimeProvider time) =>
        (time.GetUtcNow() - moment) switch
        {
            { TotalMinutes: < 1 } age => T("{0} s ago", Math.Max(0, age.Seconds)),
            { TotalHours: < 1 } age => T("{0} min ago", age.Minutes),
            { TotalDays: < 2 } age => T("{0} h ago", (int)age.TotalHours),
            var age => T("{0} days ago", age.Days),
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

    /// <summary>Date and time to the minute, in the reader's time zone.</summary>
    public static string Moment(DateTimeOffset moment) =>
        ReaderZone.Local(moment).ToString("yyyy-MM-dd HH:mm ", CultureInfo.InvariantCulture) + ReaderZone.NameAt(moment);

    /// <summary>Until when the Kubernetes project publishes patches: "until 2027-02-28", "ended on 2022-02-28" or "unknown".</summary>
    public static string Support(KubernetesVersion version, TimeProvider time)
    {
        if (version.Release.SupportEnds is not { } end)
        {
            return T("unknown");
        }

        var over = end < DateOnly.FromDateTime(time.GetUtcNow().UtcDateTime);
        return over ? T("ended on {0:yyyy-MM-dd}", end) : T("until {0:yyyy-MM-dd}", end);
    }

    /// <summary>Time of day to the millisecond, in the reader's time zone.</summary>
    public static string Clock(DateTimeOffset moment) => ReaderZone.Local(moment).ToString("HH:mm:ss.fff", CultureInfo.InvariantCulture);

    /// <summary>Time of day to the second, with the reader's time zone.</summary>
    public static string Time(DateTimeOffset moment) => $"{Clock(moment)[..8]} {ReaderZone.NameAt(moment)}";

    /// <summary>What people call the host with this name in the inventory.</summary>
    public static string Host(string name) => ShownNames.Current.Of(name);

    /// <summary>"h1, h2", or "50 hosts" if there are more than four.</summary>
    public static string Hosts(IEnumerable<string> names)
    {
        var all = names.Select(Host).ToList();
        return all.Count <= 4 ? string.Join(", ", all) : T("{0} hosts", all.Count);
    }

    /// <summary>"Master" or "Worker".</summary>
    public static string Role(NodeRole role) => role == NodeRole.ControlPlane ? T("Master") : T("Worker");

    /// <summary>"Off", "Standard" or "Strict".</summary>
    public static string Hardening(HardeningLevel level) =>
        level switch
        {
            HardeningLevel.Standard => T("Standard"),
            HardeningLevel.Strict => T("Strict"),
            _ => T("Off"),
        };

    /// <summary>A node's name, and its host's name in the inventory if only that tells it from another one.</summary>
    public static string Node(ClusterMember member) =>
        member.NodeName == Host(member.HostName) ? member.NodeName : $"{member.NodeName} ({member.HostName})";

    /// <summary>The days of the week with their names.</summary>
    public static IReadOnlyList<(DayOfWeek Day, string Name)> Week =>
        [
            (DayOfWeek.Monday, T("Monday")),
            (DayOfWeek.Tuesday, T("Tuesday")),
            (DayOfWeek.Wednesday, T("Wednesday")),
            (DayOfWeek.Thursday, T("Thursday")),
            (DayOfWeek.Friday, T("Friday")),
            (DayOfWeek.Saturday, T("Saturday")),
            (DayOfWeek.Sunday, T("Sunday")),
        ];
}
