using ClusterPanel.Core.Checks;
using ClusterPanel.Core.Preflight;

namespace ClusterPanel.Core.Tests.Preflight;

public sealed class PreflightIssueTests
{
    private static readonly int Memory = PreflightService.Titles.ToList().IndexOf("Memory");
    private static readonly int Swap = PreflightService.Titles.ToList().IndexOf("Swap");

    [Fact]
    public void Of_SameResultOnSeveralHosts_IsOneIssueWithAllMeasuredValues()
    {
        var issues = PreflightIssue.Of([
            Row("h1", (Swap, new(Verdict.Warning, "/swapfile", "Swap is disabled."))),
            Row("h2", (Memory, new(Verdict.Failed, "0.5 GiB", "Too small.") { Limit = "1.7 GiB" })),
            Row("h3", (Memory, new(Verdict.Failed, "0.6 GiB", "Too small.") { Limit = "1.7 GiB" })),
        ]);

        Assert.Equal(["Memory", "Swap"], issues.Select(i => i.Title));
        Assert.Equal(["h2", "h3"], issues[0].Rows.Select(r => r.HostName));
        Assert.Equal(["0.5 GiB", "0.6 GiB"], issues[0].Measured);
        Assert.Equal(["1.7 GiB"], issues[0].Limits);
        Assert.NotNull(issues[0].Why);
    }

    [Fact]
    public void Of_PassedWithAChoice_ComesLast()
    {
        var issues = PreflightIssue.Of([
            Row("h1", (Memory, new(Verdict.Ok, "4 GiB", "You can do something else.")), (Swap, new(Verdict.Warning, "/swapfile", "Off."))),
        ]);

        Assert.Equal([Verdict.Warning, Verdict.Ok], issues.Select(i => i.Verdict));
    }

    // The error of its connection is an issue already.
    [Fact]
    public void Of_HostIsUnreachable_HasNoIssueForWhatWasNotChecked() =>
        Assert.Single(
            PreflightIssue.Of([Row("h1", (0, new(Verdict.Failed, "unreachable", "Off.")), (Swap, new(Verdict.Warning, "not checked")))])
        );

    [Fact]
    public void Warnings_OfAReport_NameCheckHostsValueAndFix()
    {
        var report = new PreflightReport(
            PreflightService.Titles,
            [
                Row("h1", (Swap, new(Verdict.Warning, "/swapfile", "It is disabled."))),
                Row("h2", (Swap, new(Verdict.Warning, "/swapfile", "It is disabled.")), (Memory, new(Verdict.Failed, "0", "Too small."))),
            ]
        );

        Assert.Equal(["Swap of h1, h2: /swapfile. It is disabled."], report.Warnings);
    }

    private static PreflightRow Row(string name, params (int Check, CheckResult Result)[] results) =>
        new(
            Guid.Empty,
            name,
            [
                .. Enumerable
                    .Range(0, PreflightService.Titles.Count)
                    .Select(i => results.FirstOrDefault(r => r.Check == i).Result ?? new CheckResult(Verdict.Ok, "")),
            ]
        );
}
