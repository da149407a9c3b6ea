using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Tests.Fakes;

namespace ClusterPanel.Core.Tests.Engine;

public sealed class CommandProgressTests
{
    private readonly RunnerBench _bench = new();

    [Fact]
    public void RunAsync_CommandOverwritesItsLine_ShowsEachTextAndLogsTheLast()
    {
        var activities = new List<string?>();
        _bench.Store.OnAttempt = a => activities.Add(a.Activity?.English);
        var answers = new Queue<string>(["running 14 0 -\n1 of 3\r2 of 3\r", "running 7 0 -\n3 of 3\r", "ended 1 0 0\n\n"]);
        _bench.Sessions.Respond = async (_, command, stop) =>
        {
            if (!command.Summary.English.StartsWith("Follow", StringComparison.Ordinal))
            {
                return FakeSessions.Ok("");
            }

            await Task.Delay(TimeSpan.FromSeconds(5), _bench.Time, stop);
            return FakeSessions.Ok(answers.Dequeue());
        };

        _bench.Stage("first", 50, 1, (context, _) => context.RunInBackgroundAsync(FakeStep.LongChange)).Run();

        Assert.Equal(DeploymentStatus.Succeeded, _bench.Store.Outcome);
        Assert.Contains("Long change for first: 2 of 3", activities);
        Assert.Contains("Long change for first: 3 of 3", activities);
        Assert.Equal(["3 of 3"], _bench.Store.LogTexts.Where(t => t.Contains(" of 3", StringComparison.Ordinal)));
    }
}
