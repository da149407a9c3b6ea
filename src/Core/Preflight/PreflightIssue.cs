using ClusterPanel.Core.Checks;

namespace ClusterPanel.Core.Preflight;

/// <summary>A warning, a failure or a choice that several hosts share, and that has one fix.</summary>
/// <param name="Verdict">Warning or Failed. Ok if nothing needs to change, but users have a choice.</param>
/// <param name="Fix">What to do about it. If it names hosts, it is that of the first host.</param>
/// <param name="Rows">The results of these hosts.</param>
public sealed record PreflightIssue(Check Check, Verdict Verdict, Message Fix, IReadOnlyList<PreflightRow> Rows)
{
    /// <summary>The different values that were measured, each once.</summary>
    public IEnumerable<Message> Measured => Rows.Select(r => r[Check.Key].Measured).Distinct();

    /// <summary>The limits that apply to these hosts, each once.</summary>
    public IEnumerable<Message> Limits => Rows.Select(r => r[Check.Key].Limit).OfType<Message>().Distinct();

    /// <summary>The issues of some hosts, failures first.</summary>
    public static IReadOnlyList<PreflightIssue> Of(IEnumerable<PreflightRow> rows) =>
        [
            .. rows.SelectMany(row => row.Findings.Select((found, order) => (Row: row, Found: found, Order: order)))
                // Checks that were skipped have no fix.
                .Where(r => r.Found.Fix is not null)
                .OrderByDescending(r => r.Found.Verdict)
                .ThenBy(r => r.Order)
                .GroupBy(r => (r.Found.Check, r.Found.Verdict, r.Found.Cause))
                .Select(g => new PreflightIssue(g.Key.Check, g.Key.Verdict, g.First().Found.Fix!, [.. g.Select(r => r.Row)])),
        ];
}
