using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Tests.Engine;

public sealed class OutputLimitTests
{
    [Fact]
    public void Take_BelowTheLimit_PassesEverythingOn()
    {
        var limit = new OutputLimit(new LogLimits(100), 0);

        Assert.Equal(5, limit.Take(Lines(0, 5)).Count);
        Assert.Empty(limit.End());
    }

    [Fact]
    public void End_BeyondTheLimit_CountsTheMissingLinesAndKeepsTheEnd()
    {
        var limit = new OutputLimit(new LogLimits(10), 0);
        limit.Take(Lines(0, 2));

        Assert.True(limit.IsReached);
        Assert.Empty(limit.Take(Lines(10, OutputLimit.EndLines + 7)));
        var end = limit.End();

        Assert.Equal(LineSource.Panel, end[0].Stream);
        Assert.StartsWith("… 7 lines omitted", end[0].Text, StringComparison.Ordinal);
        Assert.Equal(OutputLimit.EndLines + 1, end.Count);
        Assert.Equal(("line 17", $"line {OutputLimit.EndLines + 16}"), (end[1].Text, end[^1].Text));
    }

    [Fact]
    public void End_SlightlyBeyondTheLimit_KeepsEverything()
    {
        var limit = new OutputLimit(new LogLimits(10), 10);
        limit.Take(Lines(0, 3));

        Assert.Equal(["line 0", "line 1", "line 2"], limit.End().Select(l => l.Text));
    }

    [Fact]
    public void End_HostDroppedLines_AreCountedToo()
    {
        var limit = new OutputLimit(new LogLimits(1), 1);
        limit.Take(Lines(0, 1));
        limit.Drop(1_000_000);

        Assert.StartsWith("… 1000000 lines omitted", limit.End()[0].Text, StringComparison.Ordinal);
    }

    [Fact]
    public void End_OnlyTheHostDroppedLines_NamesTheHostsLimitAndKeepsTheEnd()
    {
        var limit = new OutputLimit(new LogLimits(1024L * 1024 * 1024), BackgroundUnit.HeadBytes);
        limit.Drop(7);

        Assert.Empty(limit.Take(Lines(0, 2)));
        Assert.Equal(
            ["… 7 lines omitted: the command printed more than 31 MiB (the maximum that a host keeps).", "line 0", "line 1"],
            limit.End().Select(l => l.Text)
        );
    }

    [Fact]
    public void Take_MillionsOfEmptyLines_PassesAsManyAsTheLimitAllows()
    {
        var limit = new OutputLimit(LogLimits.Default with { LinesPerCommand = 1000 }, 0);
        var passed = Enumerable
            .Range(0, 30)
            .Sum(_ => limit.Take([.. Enumerable.Repeat(new OutputLine(LineSource.Output, ""), 100_000)]).Count);
        var end = limit.End();

        Assert.Equal(1000, passed);
        Assert.Equal(OutputLimit.EndLines + 1, end.Count);
        var omitted = 3_000_000 - 1000 - OutputLimit.EndLines;
        Assert.Equal($"… {omitted} lines omitted: the command printed more than 1000 lines.", end[0].Text);
    }

    private static List<OutputLine> Lines(int first, int count) =>
        [.. Enumerable.Range(first, count).Select(i => new OutputLine(LineSource.Output, $"line {i}"))];
}
