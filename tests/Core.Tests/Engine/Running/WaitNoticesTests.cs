using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Tests.Fakes;

namespace ClusterPanel.Core.Tests.Engine;

public sealed class WaitNoticesTests
{
    private readonly RunnerBench _bench = new();

    private IEnumerable<string> Notices => _bench.Store.LogTexts.Where(t => t.StartsWith("Still waiting", StringComparison.Ordinal));

    [Fact]
    public void UntilAsync_OverAMinute_LogsTheLastReasonTwice()
    {
        var wait = new Wait("h1 to be Ready", TimeSpan.FromMinutes(5), "it is slow");
        string? Reason() =>
            (_bench.Time.GetUtcNow() - Samples.Now).TotalSeconds switch
            {
                < 40 => "no Node",
                < 70 => "no network",
                _ => null,
            };

        _bench.Stage("first", 50, 1, (context, _) => context.UntilAsync(wait, () => Task.FromResult<Message?>(Reason()))).Run();

        Assert.Equal(
            [
                "Still waiting for h1 to be Ready after 30 s. Last seen: no Node",
                "Still waiting for h1 to be Ready after 60 s. Last seen: no network",
            ],
            Notices
        );
    }

    [Theory]
    [InlineData("", "No output yet.")]
    [InlineData("one\ntwo\n\n", "Last seen: two")]
    [InlineData("password: secret\n", "Last seen: password: [redacted]")]
    [InlineData("-----BEGIN PRIVATE KEY-----\nAAAABBBBCCCCDDDDAAAABBBBCCCCDDDDAAAABBBBCCCCDDDDAAAABBBBCCCCDDDD\n", "Last seen: [redacted]")]
    public void RunInBackgroundAsync_SilentCommand_LogsItsLastLineWithoutSecrets(string output, string seen)
    {
        var answers = new Queue<string>([$"running {output.Length} 0 -\n{output}", "ended 0 0 0\n"]);
        _bench.Sessions.Respond = async (_, command, stop) =>
        {
            if (!command.Summary.English.StartsWith("Follow", StringComparison.Ordinal))
            {
                return FakeSessions.Ok("");
            }

            await Task.Delay(TimeSpan.FromSeconds(20), _bench.Time, stop);
            return FakeSessions.Ok(answers.Dequeue());
        };

        _bench.Stage("first", 50, 1, (context, _) => context.RunInBackgroundAsync(FakeStep.LongChange)).Run();

        Assert.Equal([$"Still waiting for the end of \"Long change for first\" after 30 s. {seen}"], Notices);
    }

    [Fact]
    public void ChangeAsync_SlowCommand_LogsItsLastLine()
    {
        _bench.Sessions.Respond = async (_, command, stop) =>
        {
            command.OnLine?.Invoke(new OutputLine(LineSource.Output, "evicting pod web"));
            await Task.Delay(TimeSpan.FromSeconds(35), _bench.Time, stop);
            return FakeSessions.Ok("");
        };

        _bench.Stage("first", 50, 1, (context, _) => context.ChangeAsync(FakeStep.Change)).Run();

        Assert.EndsWith("after 30 s. Last seen: evicting pod web", Assert.Single(Notices), StringComparison.Ordinal);
    }
}
