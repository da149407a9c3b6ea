using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Preflight;

namespace ClusterPanel.Web.Api.Contracts;

/// <summary>Results of the preflight checks.</summary>
/// <param name="Checks">Titles of the checks.</param>
/// <param name="Rows">Results of each host.</param>
internal sealed record PreflightReport(IReadOnlyList<string> Checks, IReadOnlyList<PreflightRow> Rows)
{
    /// <summary>True if no check failed.</summary>
    public bool Passed { get; init; }

    /// <summary>The warnings of each host. To start the deployment anyway, send those that you accept as acceptedWarnings.</summary>
    public IReadOnlyList<string> Warnings { get; init; } = [];

    /// <summary>A code for each warning, in the same order. acceptedWarnings takes these too, and they do not depend on wording.</summary>
    public IReadOnlyList<string> WarningCodes { get; init; } = [];

    /// <summary>Keys of the checks, in the order of their titles. They never change.</summary>
    public IReadOnlyList<string> CheckKeys { get; init; } = [];

    public static PreflightReport Of(Core.Preflight.PreflightReport report) =>
        new([.. PreflightChecks.All.Select(c => c.Title.English)], [.. report.Rows.Select(PreflightRow.Of)])
        {
            Passed = report.Passed,
            Warnings = [.. report.HostWarnings.Select(w => w.Sentence)],
            WarningCodes = [.. report.HostWarnings.Select(w => w.Code)],
            CheckKeys = [.. PreflightChecks.All.Select(c => c.Key)],
        };
}

/// <summary>Results of one host.</summary>
/// <param name="HostId">ID of the host.</param>
/// <param name="HostName">Name of the host in the inventory.</param>
/// <param name="Results">One result for each check, in the order of the checks.</param>
/// <param name="Fixed">Titles of the checks for which the panel has fixed the host (POST /hosts/{id}/undo-fix undoes that).</param>
internal sealed record PreflightRow(Guid HostId, string HostName, IReadOnlyList<CheckResult> Results, IReadOnlyList<string> Fixed)
{
    /// <summary>Keys of the checks in fixed.</summary>
    public IReadOnlyList<string> FixedKeys { get; init; } = [];

    public static PreflightRow Of(Core.Preflight.PreflightRow row) =>
        new(
            row.HostId,
            row.HostName,
            [
                .. row.Findings.Select(r => new CheckResult(
                    r.Verdict.ToContract(),
                    r.Measured.English,
                    [.. r.Commands.Where(c => !FixToConfirm.Is(c)).Select(c => new FixAnswer(c.Script, c.Title?.English))],
                    [.. r.Commands.Where(FixToConfirm.Is).Select(FixToConfirm.Of)],
                    r.IsChecked,
                    r.Fix?.English,
                    r.Limit?.English
                )),
            ],
            [.. row.Fixed.Select(c => c.Title.English)]
        )
        {
            FixedKeys = [.. row.Fixed.Select(c => c.Key)],
        };
}

/// <summary>Result of a check on a host.</summary>
/// <param name="Verdict">Ok, Warning or Failed.</param>
/// <param name="Measured">What was measured, such as "3 CPUs".</param>
/// <param name="Commands">What the panel can run to fix it (POST /hosts/{id}/fix), the best way first.</param>
/// <param name="CommandsToConfirm">Other commands for the same request, about which a person should decide.</param>
/// <param name="IsChecked">False if the check does not apply to the host or could not run. Measured says which.</param>
/// <param name="Fix">How to fix it, or null.</param>
/// <param name="Limit">The limit for the measured value, or null.</param>
internal sealed record CheckResult(
    Verdict Verdict,
    string Measured,
    IReadOnlyList<FixAnswer> Commands,
    IReadOnlyList<FixToConfirm> CommandsToConfirm,
    bool IsChecked,
    // The default is part of the schema.
    string? Fix = null,
    string? Limit = null
);

/// <summary>A command that fixes a host. The panel can undo it exactly.</summary>
/// <param name="Command">Text of the script.</param>
/// <param name="Title">What it does, if there are several to choose from. Otherwise null.</param>
internal sealed record FixAnswer(string Command, string? Title);

/// <summary>A command that fixes a host, but needs an input or cannot be undone.</summary>
/// <param name="Command">Text of the script.</param>
/// <param name="Needs">What to send as input: "hostName" (its name in the inventory), "nameserver" (an address), or null.</param>
/// <param name="Suggestion">An input that the panel suggests, or null.</param>
/// <param name="IsFinal">True if it deletes the remains of an earlier cluster, which cannot be undone.</param>
internal sealed record FixToConfirm(string Command, string? Needs, string? Suggestion, bool IsFinal)
{
    // Programs run the first of "commands" without asking anybody.
    public static bool Is(HostFix fix) => fix.Input != FixInput.None || fix.Undo.Length == 0;

    public static FixToConfirm Of(HostFix fix) =>
        new(
            fix.Script,
            fix.Input switch
            {
                FixInput.HostName => "hostName",
                FixInput.Nameserver => "nameserver",
                _ => null,
            },
            fix.Suggestion,
            fix.Undo.Length == 0
        );
}

/// <summary>Whether a host passes a check. Failed must be fixed before the host can be used.</summary>
internal enum Verdict
{
    Ok,
    Warning,
    Failed,
}
