using ClusterPanel.Core.Checks;

namespace ClusterPanel.Core.Preflight;

/// <summary>The results of all checks on all hosts.</summary>
/// <param name="Checks">Titles of the checks.</param>
/// <param name="Rows">The results of each host.</param>
public sealed record PreflightReport(IReadOnlyList<Message> Checks, IReadOnlyList<PreflightRow> Rows)
{
    /// <summary>What the results are based on. If some hosts are checked again, the panel does not read the others.</summary>
    internal IReadOnlyList<PreflightReading> Readings { get; init; } = [];

    /// <summary>The warnings as sentences with their hosts, for those who later want to know what was accepted.</summary>
    public IReadOnlyList<Message> Warnings =>
        [.. PreflightIssue.Of(Rows).Where(i => i.Verdict == Verdict.Warning).Select(PreflightMessages.Warning)];

    /// <summary>True if no check failed.</summary>
    public bool Passed => Rows.All(r => r.Results.All(c => c.Verdict != Verdict.Failed));

    /// <summary>The warnings that clients send back. They lack measured values: a clock never has the same one twice.</summary>
    public IReadOnlyList<string> WarningsToAccept =>
        [
            .. Rows.SelectMany(row =>
                row.Results.Zip(Checks)
                    // Those that were not checked have no fix.
                    .Where(r => r.First is { Verdict: Verdict.Warning, Fix: not null })
                    .Select(r => $"{r.Second} of {row.HostName}: {r.First.Fix}")
            ),
        ];
}
