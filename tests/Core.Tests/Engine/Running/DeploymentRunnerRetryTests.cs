using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Tests.Fakes;

namespace ClusterPanel.Core.Tests.Engine;

/// <summary>Failures after which the runner tries again by itself.</summary>
public sealed class DeploymentRunnerRetryTests
{
    private readonly RunnerBench _bench = new();

    [Fact]
    public void RunAsync_ConnectionBreaksTwice_IsRetriedWithBackOff()
    {
        var at = new List<DateTimeOffset>();
        var activities = new List<string?>();
        _bench.Store.OnAttempt = a => activities.Add(a.Activity?.English);

        _bench
            .Stage("first", 50, 1, (context, _) =>
            {
                at.Add(context.Time.GetUtcNow());
                return at.Count < 3 ? throw new HostUnreachableException("h1", "h1 does not respond.") : Task.CompletedTask;
            })
            .Run();

        Assert.Equal([2, 4], at.Zip(at.Skip(1), (a, b) => Math.Round((b - a).TotalSeconds)));
        Assert.Equal(DeploymentStatus.Succeeded, _bench.Store.Outcome);
        Assert.Equal(StepStatus.Succeeded, Assert.Single(_bench.Store.Attempts).Status);
        Assert.Contains("h1 does not respond. Retrying in 2 s, until 03:14:05 UTC.", _bench.Store.LogTexts);
        Assert.Contains(
            "h1 does not respond. Retrying since 03:04:05, until 03:14:05 UTC. "
                + "Likely cause: the host is powered off or restarting, the network is down, or another required master is unreachable.",
            activities
        );
    }

    [Fact]
    public void RunAsync_ConnectionStaysBroken_FailsAfterTenMinutes()
    {
        _bench.Stage("first", 50, 1, (_, _) => throw new HostUnreachableException("h1", "h1 does not respond.")).Run();

        var attempt = Assert.Single(_bench.Store.Attempts);
        Assert.Equal(StepStatus.Failed, attempt.Status);
        Assert.Equal(FailureKind.Network, attempt.Failure!.Kind);
        Assert.InRange((attempt.EndedAt - attempt.StartedAt)!.Value.TotalMinutes, 9.5, 10.5);
        Assert.Equal(DeploymentStatus.Failed, _bench.Store.Outcome);
    }

    [Fact]
    public void RunAsync_ConnectionBreaksAgainAfterLongWork_IsRetried()
    {
        var tries = 0;

        _bench
            .Stage("first", 50, 1, async (context, stop) =>
            {
                tries++;
                if (tries == 2)
                {
                    await Task.Delay(TimeSpan.FromMinutes(15), context.Time, stop);
                }

                if (tries < 3)
                {
                    throw new HostUnreachableException("h1", "h1 does not respond.");
                }
            })
            .Run();

        Assert.Equal(3, tries);
        Assert.Equal(DeploymentStatus.Succeeded, _bench.Store.Outcome);
    }

    [Fact]
    public void RunAsync_HostIsBusy_IsRetried()
    {
        var answers = new Queue<int>([Fence.Busy, 0]);
        _bench.Sessions.Respond = (_, _, _) => Task.FromResult(FakeSessions.Result(answers.TryDequeue(out var code) ? code : 0, "", ""));

        _bench.Stage("first", 50, 1, (context, _) => context.ChangeAsync(FakeStep.Change)).Run();

        Assert.Equal(DeploymentStatus.Succeeded, _bench.Store.Outcome);
        Assert.Empty(answers);
    }

    [Fact]
    public void RunAsync_UnitFoundTheHostBusy_IsStartedAgain()
    {
        var unit = BackgroundUnit.For(Samples.DeploymentId, "first", "h1", 1, "long");
        var (there, runs) = (false, 0);
        _bench.Sessions.Respond = (_, command, _) =>
        {
            if (command.Script == Samples.Fence.Guard(unit.Forget()))
            {
                there = false;
            }
            else if (command.Summary == "Long change for first" && !there)
            {
                (there, runs) = (true, runs + 1);
            }

            return Task.FromResult(
                FakeSessions.Ok(command.Summary == $"Follow {unit.Name}" ? $"ended 0 0 {(runs == 1 ? Fence.Busy : 0)}\n" : "")
            );
        };

        _bench.Stage("first", 50, 1, (context, _) => context.RunInBackgroundAsync(FakeStep.LongChange)).Run();

        Assert.Equal(2, runs);
        Assert.Equal(DeploymentStatus.Succeeded, _bench.Store.Outcome);
    }

    [Fact]
    public void RunAsync_DiskOfTheHostIsFull_WaitsAndStartsAgain()
    {
        var unit = BackgroundUnit.For(Samples.DeploymentId, "first", "h1", 1, "long");
        var answers = new Queue<string>(["ended 0 0 1\n", "ended 0 0 1\n", "ended 0 0 0\n"]);
        _bench.Sessions.Respond = (_, command, _) =>
            Task.FromResult(
                FakeSessions.Ok(
                    command.Summary.English.StartsWith("Follow", StringComparison.Ordinal) ? answers.Dequeue()
                    : command.Summary.English.StartsWith("Check for commands", StringComparison.Ordinal) ? unit.Name + "\n"
                    : command.Summary == "Check for full disks" ? "/etc\n/var/lib/clusterpanel\n"
                    : ""
                )
            );

        _bench.Stage("first", 50, 1, (context, _) => context.RunInBackgroundAsync(FakeStep.LongChange)).Run();

        Assert.Equal(DeploymentStatus.Succeeded, _bench.Store.Outcome);
        Assert.Contains(_bench.Store.LogTexts, t =>
            t.Contains("The disk at /etc, /var/lib/clusterpanel is full.", StringComparison.Ordinal)
            && t.Contains("Retrying", StringComparison.Ordinal)
        );
        Assert.Contains(_bench.Sessions.Ran, r => r.Command.Script == Samples.Fence.Guard(unit.Forget()));
    }

    [Theory]
    [InlineData("sh: 21: echo: echo: I/O error\n")]
    [InlineData("tar: ./bin: Cannot write: No space left on device\ntar: Exiting with failure status due to previous errors\n")]
    public void RunAsync_DiskWasFullAndHasSpaceAgain_IsRetried(string error)
    {
        var fails = 1;
        _bench.Sessions.Respond = (_, command, _) =>
            Task.FromResult(
                command.Summary != "Check for full disks" && fails-- > 0 ? FakeSessions.Result(1, "", error) : FakeSessions.Ok("")
            );

        _bench.Stage("first", 50, 1, (context, _) => context.ChangeAsync(FakeStep.Change)).Run();

        Assert.Equal(DeploymentStatus.Succeeded, _bench.Store.Outcome);
        Assert.Contains(_bench.Store.LogTexts, t => t.Contains("A disk was full a moment ago. Retrying", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("Reload daemon failed: Connection reset by peer\n", DeploymentStatus.Succeeded)]
    [InlineData("Failed to restart kubelet.service: Transport endpoint is not connected\n", DeploymentStatus.Succeeded)]
    [InlineData("Failed to restart kubelet.service: Unit kubelet.service not found.\n", DeploymentStatus.Failed)]
    [InlineData("curl: (56) Recv failure: Connection reset by peer\n", DeploymentStatus.Failed)]
    [InlineData("The connection to the server h1:6443 was refused - did you specify the right host or port?\n", DeploymentStatus.Succeeded)]
    [InlineData("Error from server: etcdserver: request timed out\n", DeploymentStatus.Succeeded)]
    [InlineData("Unable to connect to the server: net/http: TLS handshake timeout\n", DeploymentStatus.Succeeded)]
    [InlineData("Unable to connect to the server: context deadline exceeded\n", DeploymentStatus.Succeeded)]
    [InlineData("Unable to connect to the server: x509: certificate has expired or is not yet valid\n", DeploymentStatus.Failed)]
    [InlineData("Error from server: etcdserver: mvcc: database space exceeded\n", DeploymentStatus.Failed)]
    public void RunAsync_CommandFailsOnce_IsRetriedOnlyIfSystemdOrTheApiWentAway(string error, DeploymentStatus outcome)
    {
        var fails = 1;
        _bench.Sessions.Respond = (_, _, _) => Task.FromResult(fails-- > 0 ? FakeSessions.Result(1, "", error) : FakeSessions.Ok(""));

        _bench.Stage("first", 50, 1, (context, _) => context.ChangeAsync(FakeStep.Change)).Run();

        Assert.Equal(outcome, _bench.Store.Outcome);
    }

    [Fact]
    public void RunAsync_AnotherMasterIsUnavailable_IsRetried()
    {
        var fails = 2;
        _bench.Sessions.Respond = (host, _, _) =>
            Task.FromResult(
                host.Name == "h2" && fails-- > 0 ? FakeSessions.Result(1, "", "etcdserver: request timed out\n") : FakeSessions.Ok("")
            );

        _bench.Stage("first", 50, 1, async (context, _) => await context.ChangeAsync(FakeStep.Change, Samples.Spec().Members[1])).Run();

        Assert.Equal(DeploymentStatus.Succeeded, _bench.Store.Outcome);
        Assert.Equal(2, _bench.Store.LogTexts.Count(t => t.Contains("Retrying", StringComparison.Ordinal)));
    }
}
