using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Tests.Steps;

public sealed class RemedyEndTests
{
    private const string Forbidden = "configmaps \"kubeadm-config\" is forbidden";

    private static readonly CommandResult Refused = new(10, "", Forbidden);

    [Fact]
    public void JudgeRemedy_FindingStaysUnchanged_FailsWithItWithinAMinute()
    {
        var bench = Judging("a");

        Assert.Contains("a remains.", bench.RunFails().Message, StringComparison.Ordinal);
        Assert.InRange(bench.Seconds, 45, 50);
    }

    [Fact]
    public void JudgeRemedy_FindingsEndOneByOne_WaitsForLongerThanAMinute()
    {
        var bench = Judging([.. Enumerable.Repeat("a b", 80), .. Enumerable.Repeat("b", 80), ""]);

        bench.Run();

        Assert.InRange(bench.Seconds, 80, 90);
    }

    [Fact]
    public void JudgeRemedy_FindingComesAndGoes_IsNoProgress() =>
        Assert.Contains(
            "a remains.",
            Judging([.. Enumerable.Range(0, 400).Select(i => i % 2 == 0 ? "a" : "")]).RunFails().Message,
            StringComparison.Ordinal
        );

    [Fact]
    public void AllowJoins_TokenIsRefused_CreatesTheObjectsAndTriesAgain()
    {
        var bench = new StepBench("allow-joins", "h1")
            .On("h2", "api-ready", "")
            .On("h2", "try-token", Refused, new CommandResult(0, "", ""));

        bench.Run();

        Assert.Equal(["h2 try-token", "h2 create-objects", "h2 try-token"], bench.Changes);
    }

    [Fact]
    public void AllowJoins_TokenStaysRefused_FailsWithTheRefusal()
    {
        var failure = new StepBench("allow-joins", "h1").On("h2", "api-ready", "").On("h2", "try-token", Refused).RunFails();

        Assert.Equal(FailureKind.Configuration, failure.Kind);
        Assert.Contains(Forbidden, failure.Message, StringComparison.Ordinal);
    }

    private static StepBench Judging(params string[] readings)
    {
        var bench = new StepBench("judge-remedy", "h1");
        Array.ForEach(readings, bench.Verdicts.Readings.Enqueue);
        return bench;
    }
}
