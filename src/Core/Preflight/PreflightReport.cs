using ClusterPanel.Core.Checks;

namespace ClusterPanel.Core.Preflight;

/// <summary>The results of all checks on all hosts.</summary>
/// <param name="Rows">The results of each host.</param>
public sealed record PreflightReport(IReadOnlyList<PreflightRow> Rows)
{
    /// <summary>What the results are based on. If some hosts are checked again, the panel does not read the others.</summary>
    internal IReadOnlyList<PreflightReading> Readings { get; init; } = [];

    /// <summary>The warnings as sentences with their hosts, for those who later want to know what was accepted.</summary>
    public IReadOnlyList<Message> Warnings =>
        [.. PreflightIssue.Of(Rows).Where(i => i.Verdict == Verdict.Warning).Select(PreflightMessages.Warning)];

    /// <summary>True if no check failed.</summary>
    public bool Passed => !Rows.Any(r => r.Findings.Any(f => f.Blocks));

    /// <summary>Each warning of each host.</summary>
    public IEnumerable<HostWarning> HostWarnings =>
        Rows.SelectMany(r => r.Findings.Where(f => f is { Verdict: Verdict.Warning, IsChecked: true }).Select(f => HostWarning.Of(r, f)));

    /// <summary>The warnings that are not in the list, either by code or by sentence.</summary>
    public IEnumerable<HostWarning> NotAccepted(IEnumerable<string> accepted) =>
        HostWarnings.ExceptBy(accepted, w => w.Code).ExceptBy(accepted, w => w.Sentence);
}
