using ClusterPanel.Core.Checks;

namespace ClusterPanel.Core.Preflight;

/// <summary>A warning, a failure or a choice that several hosts share, and that has one fix.</summary>
/// <param name="Check">The index of the check in <see cref="PreflightService.Titles"/>.</param>
/// <param name="Verdict">Warning or Failed. Ok if nothing needs to change, but users have a choice.</param>
/// <param name="Fix">What to do about it. If it names hosts, it is that of the first host.</param>
/// <param name="Rows">The results of these hosts.</param>
public sealed record PreflightIssue(int Check, Verdict Verdict, Message Fix, IReadOnlyList<PreflightRow> Rows)
{
    /// <summary>Title of the check.</summary>
    public Message Title => PreflightService.Titles[Check];

    /// <summary>Why the check matters, or null.</summary>
    public Message? Why => PreflightService.Reasons[Check];

    /// <summary>The different values that were measured, each once.</summary>
    public IEnumerable<Message> Measured => Rows.Select(r => r.Results[Check].Measured).Distinct();

    /// <summary>The limits that apply to these hosts, each once.</summary>
    public IEnumerable<Message> Limits => Rows.Select(r => r.Results[Check].Limit).OfType<Message>().Distinct();

    /// <summary>The issues of some hosts, failures first.</summary>
    public static IReadOnlyList<PreflightIssue> Of(IEnumerable<PreflightRow> rows) =>
        [
            .. rows.SelectMany(row => row.Results.Select((result, check) => (Row: row, Result: result, Check: check)))
                // Those that were not checked have no fix.
                .Where(r => r.Result.Fix is not null)
                .GroupBy(r => (r.Check, r.Result.Verdict, Shared: r.Result.SharedFix ?? r.Result.Fix))
                .OrderByDescending(g => g.Key.Verdict)
                .ThenBy(g => g.Key.Check)
                .Select(g => new PreflightIssue(g.Key.Check, g.Key.Verdict, g.First().Result.Fix!, [.. g.Select(r => r.Row)])),
        ];
}
