using ClusterPanel.Core.Monitoring;

namespace ClusterPanel.Web.Components.Pages.Clusters;

/// <summary>A part of a cluster's history.</summary>
/// <param name="From">When it begins.</param>
/// <param name="Times">How long the cluster had each health, worst first. Empty before the history begins.</param>
internal sealed record HealthSlice(DateTimeOffset From, IReadOnlyList<(HealthLevel Level, TimeSpan Time)> Times)
{
    /// <summary>The worst health, however short, so that no outage disappears in a long slice.</summary>
    public HealthLevel? Worst => Times.Count > 0 ? Times[0].Level : null;

    /// <summary>How long a deployment had taken the API down. It is no part of <see cref="Times"/>.</summary>
    public TimeSpan PlannedOutage { get; init; }

    /// <summary>What the bar shows.</summary>
    public string? Look => PlannedOutage > TimeSpan.Zero && Worst is null or HealthLevel.Healthy ? "Planned" : Worst?.ToString();

    public static HealthSlice Of(IReadOnlyList<HistoryEntry> history, DateTimeOffset from, DateTimeOffset to)
    {
        var entries = history
            .Where(e => e.Level is not null && e.From < to && (e.To ?? to) > from)
            .ToLookup(e => HealthFinding.IsPlannedOutage(e.Level, e.Findings));
        var times = entries[false].GroupBy(e => e.Level!.Value).OrderBy(g => g.Key.Rank());
        return new(from, [.. times.Select(g => (g.Key, Sum(g)))]) { PlannedOutage = Sum(entries[true]) };

        TimeSpan Sum(IEnumerable<HistoryEntry> some) =>
            TimeSpan.FromTicks(some.Sum(e => ((e.To < to ? e.To.Value : to) - (e.From > from ? e.From : from)).Ticks));
    }

    /// <summary>Slices of one length, up to the present one. They begin at round times, so an open page does not flicker.</summary>
    public static IEnumerable<HealthSlice> Row(IReadOnlyList<HistoryEntry> history, TimeSpan length, int count, DateTimeOffset now)
    {
        var present = now.AddTicks(-(now.Ticks % length.Ticks));
        var starts = Enumerable.Range(1 - count, count).Select(i => present + (length * i));
        return starts.Select(start => Of(history, start, start == present ? now : start + length));
    }
}
