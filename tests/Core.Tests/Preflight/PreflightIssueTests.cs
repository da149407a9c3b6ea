using ClusterPanel.Core.Checks;
using ClusterPanel.Core.Preflight;

namespace ClusterPanel.Core.Tests.Preflight;

public sealed class PreflightIssueTests
{
    private static readonly MemoryCheck Memory = new();
    private static readonly SwapCheck Swap = new();

    [Fact]
    public void Of_SameResultOnSeveralHosts_IsOneIssueWithAllMeasuredValues()
    {
        var issues = PreflightIssue.Of([
            Row("h1", Swap.Found("/swapfile").Warns("Swap is disabled.")),
            Row("h2", Memory.Found("0.5 GiB", "1.7 GiB").Fails("Too small.")),
            Row("h3", Memory.Found("0.6 GiB", "1.7 GiB").Fails("Too small.")),
        ]);

        Assert.Equal(["memory", "swap"], issues.Select(i => i.Check.Key));
        Assert.Equal(["h2", "h3"], issues[0].Rows.Select(r => r.HostName));
        Assert.Equal(["0.5 GiB", "0.6 GiB"], issues[0].Measured);
        Assert.Equal(["1.7 GiB"], issues[0].Limits);
    }

    [Fact]
    public void Of_PassedWithAChoice_ComesLast()
    {
        var issues = PreflightIssue.Of([
            Row("h1", Memory.Found("4 GiB") with { Fix = "You can do something else." }, Swap.Found("/swapfile").Warns("Off.")),
        ]);

        Assert.Equal([Verdict.Warning, Verdict.Ok], issues.Select(i => i.Verdict));
    }

    // The error of its connection is an issue already.
    [Fact]
    public void Of_HostIsUnreachable_HasNoIssueForWhatWasNotChecked() =>
        Assert.Single(
            PreflightIssue.Of([
                Row(
                    "h1",
                    PreflightChecks.Access.Found("unreachable").Fails("Off."),
                    Swap.Skipped("not checked") with
                    {
                        Verdict = Verdict.Warning,
                    }
                ),
            ])
        );

    [Fact]
    public void Warnings_OfAReport_NameCheckHostsValueAndFix()
    {
        var report = new PreflightReport([
            Row("h1", Swap.Found("/swapfile").Warns("It is disabled.")),
            Row("h2", Swap.Found("/swapfile").Warns("It is disabled."), Memory.Found("0").Fails("Too small.")),
        ]);

        Assert.Equal(["Swap of h1, h2: /swapfile. It is disabled."], report.Warnings);
    }

    private static PreflightRow Row(string name, params Finding[] findings) => new(Guid.Empty, name, findings);
}
