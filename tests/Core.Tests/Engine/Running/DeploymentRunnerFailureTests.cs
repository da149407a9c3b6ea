using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Tests.Fakes;

namespace ClusterPanel.Core.Tests.Engine;

public sealed class DeploymentRunnerFailureTests
{
    private readonly RunnerBench _bench = new();

    [Fact]
    public void RunAsync_CommandFails_FailureSaysWhatWhereAndWhy()
    {
        _bench.Sessions.Respond = (_, command, _) =>
            Task.FromResult(
                command.Summary.English switch
                {
                    "Change for first" => FakeSessions.Result(9, "one\ntwo\n", "disk full\n"),
                    "Collect evidence" => FakeSessions.Ok(
                        "clusterpanel-evidence journal of kubelet\nkubelet says no\nclusterpanel-evidence memory and disks\nMemTotal: 1\n"
                    ),
                    _ => FakeSessions.Ok(""),
                }
            );

        _bench.Stage("first", 50, 1, (context, _) => context.ChangeAsync(FakeStep.Change)).Run();

        var failure = _bench.Store.AttemptOf("first", 1).Failure!;
        Assert.Equal(FailureKind.Permanent, failure.Kind);
        Assert.Equal("Change for first", failure.Command);
        Assert.Equal((9, "Hosts.CommandFailed"), (failure.ExitCode, failure.Code));
        Assert.Equal(["one", "two", "disk full"], failure.LastLines);
        Assert.Equal("Change for first: exit code 9 on h1: disk full", failure.Message);
        Assert.Equal(
            [new Evidence("journal of kubelet", "kubelet says no"), new Evidence("memory and disks", "MemTotal: 1")],
            failure.Evidence
        );
        Assert.Equal("Title of first failed on h1: Change for first: exit code 9 on h1: disk full", _bench.Store.Reason);
    }

    [Fact]
    public void RunAsync_CommandFailsAfterFiveMinutes_EvidenceBeginsWithTheAttempt()
    {
        _bench.Sessions.Respond = (_, command, _) =>
            Task.FromResult(command.Summary == "Change for first" ? FakeSessions.Result(9, "", "no\n") : FakeSessions.Ok(""));

        _bench
            .Stage("first", 50, 1, async (context, stop) =>
            {
                await Task.Delay(TimeSpan.FromMinutes(5), context.Time, stop);
                await context.ChangeAsync(FakeStep.Change);
            })
            .Run();

        var collected = _bench.Sessions.Ran.Single(r => r.Command.Summary == "Collect evidence").Command;
        Assert.Equal(EvidenceScript.Text(TimeSpan.FromMinutes(5)), collected.Script);
    }

    [Fact]
    public void RunAsync_EvidenceCannotBeCollected_TheFailureIsKept()
    {
        _bench.Sessions.Respond = (host, command, _) =>
            command.Summary.English switch
            {
                "Change for first" => Task.FromResult(FakeSessions.Result(9, "", "disk full\n")),
                "Collect evidence" => throw new HostUnreachableException(host.Name, "h1 is gone."),
                _ => Task.FromResult(FakeSessions.Ok("")),
            };

        _bench.Stage("first", 50, 1, (context, _) => context.ChangeAsync(FakeStep.Change)).Run();

        var failure = _bench.Store.AttemptOf("first", 1).Failure!;
        Assert.Equal((9, "Hosts.CommandFailed"), (failure.ExitCode, failure.Code));
        Assert.Equal([new Evidence("Evidence could not be collected", "h1 is gone.")], failure.Evidence);
    }

    [Fact]
    public void RunAsync_LoginRefused_IsNotRetried()
    {
        var tries = 0;
        _bench.Sessions.OnOpen = host =>
        {
            tries++;
            throw new HostAuthenticationException(host.Name, "h1 refused the password of ops.");
        };

        _bench.Stage("first", 50, 1, (context, _) => context.ChangeAsync(FakeStep.Change)).Run();

        Assert.Equal(1, tries);
        Assert.Equal(FailureKind.Authentication, _bench.Store.AttemptOf("first", 1).Failure!.Kind);
        Assert.Equal("Title of first failed on h1: h1 refused the password of ops.", _bench.Store.Reason);
    }

    [Fact]
    public void RunAsync_HostOfAnotherCluster_IsForeignAndNotRetried()
    {
        _bench.Sessions.Respond = (_, _, _) => Task.FromResult(FakeSessions.Result(Fence.Foreign, "", "this host belongs to cluster x\n"));

        _bench.Stage("first", 50, 1, (context, _) => context.ChangeAsync(FakeStep.Change)).Run();

        Assert.Equal(FailureKind.Foreign, _bench.Store.AttemptOf("first", 1).Failure!.Kind);
    }

    [Fact]
    public void RunAsync_StepRequestsAnUnplannedCommand_FailsAndRunsNothing()
    {
        _bench.Stage("first", 50, 1, (context, _) => context.ChangeAsync(new("rm-rf"))).Run();

        Assert.Equal(StepStatus.Failed, _bench.Store.AttemptOf("first", 1).Status);
        Assert.Contains("\"rm-rf\" (Change), which is not in the plan", _bench.Store.Reason);
        Assert.Empty(_bench.Sessions.Ran);
    }

    [Fact]
    public void RunAsync_StepUsesAReadingCommandForAChange_FailsAndRunsNothing()
    {
        _bench.Stage("first", 50, 1, (context, _) => context.ChangeAsync(new("look"))).Run();

        Assert.Equal(DeploymentStatus.Failed, _bench.Store.Outcome);
        Assert.Empty(_bench.Sessions.Ran);
    }

    [Fact]
    public void RunAsync_StepThrowsAnUnexpectedException_SaysThatThePanelFailed()
    {
        _bench.Stage("first", 50, 1, (_, _) => throw new DivideByZeroException("by zero")).Run();

        Assert.Equal("Title of first failed on h1: Internal error of the panel: by zero", _bench.Store.Reason);
    }

    [Fact]
    public void RunAsync_LibraryCancelsItsTask_FailsInsteadOfInterruptingTheDeployment()
    {
        _bench.Stage("first", 50, 1, (_, _) => throw new TaskCanceledException("a library gave up")).Run();

        Assert.Equal(DeploymentStatus.Failed, _bench.Store.Outcome);
        Assert.Equal(StepStatus.Failed, _bench.Store.AttemptOf("first", 1).Status);
    }

    [Theory]
    [InlineData("rebooted 0 0 -\n", "the host restarted")]
    [InlineData("lost 0 0 -\n", "it was stopped by something else")]
    [InlineData("absent 0 0 -\n", "it was stopped by something else")]
    public void RunAsync_UnitHasNoOutcome_IsDeletedAndTheStepStartsAgain(string answer, string why)
    {
        var unit = BackgroundUnit.For(Samples.DeploymentId, "first", "h1", 1, "long");
        var answers = new Queue<string>([answer, answer, "ended 0 0 0\n"]);
        _bench.Sessions.Respond = (_, command, _) =>
            Task.FromResult(
                FakeSessions.Ok(
                    command.Summary.English.StartsWith("Follow", StringComparison.Ordinal) ? answers.Dequeue()
                    : command.Summary.English.StartsWith("Check for commands", StringComparison.Ordinal) ? unit.Name + "\n"
                    : ""
                )
            );

        _bench.Stage("first", 50, 1, (context, _) => context.RunInBackgroundAsync(FakeStep.LongChange)).Run();

        Assert.Equal(DeploymentStatus.Succeeded, _bench.Store.Outcome);
        Assert.Contains(_bench.Store.LogTexts, t =>
            t.Contains(why, StringComparison.Ordinal) && t.Contains("Retrying", StringComparison.Ordinal)
        );
        Assert.Contains(_bench.Sessions.Ran, r => r.Command.Script == Samples.Fence.Guard(unit.Forget()));
        Assert.Equal(["first h1 begins", "first h1 begins", "first h1 ends"], _bench.Events);
    }

    [Fact]
    public void RunAsync_OptionalStageFailsOnAHost_ContinuesAndSaysSo()
    {
        _bench
            .Stage("first", 50, 2, (context, _) =>
                context.Target.HostName == "h1"
                    ? throw new HostAuthenticationException("h1", "h1 refused the password.")
                    : Task.CompletedTask
            )
            .MakeOptional()
            .Stage("second", 50, 1, (_, _) => Task.CompletedTask)
            .Run();

        Assert.Equal(DeploymentStatus.Succeeded, _bench.Store.Outcome);
        Assert.Equal("Title of first failed on h1: h1 refused the password.", _bench.Store.Reason);
        Assert.Equal(StepStatus.Failed, _bench.Store.AttemptOf("first", 1).Status);
        Assert.Equal(StepStatus.Succeeded, _bench.Store.AttemptOf("second", 1).Status);
    }

    [Fact]
    public void RunAsync_OptionalStageFailedBeforeARestart_IsStillReported()
    {
        _bench.Stage("first", 50, 2, (_, _) => Task.CompletedTask).MakeOptional();
        _bench.Seed("first", 1, StepStatus.Failed);

        _bench.Run();

        Assert.Equal(DeploymentStatus.Succeeded, _bench.Store.Outcome);
        Assert.Equal("Title of first failed on h1: No details are available.", _bench.Store.Reason);
    }

    [Fact]
    public void RunAsync_RemarksFromBeforeAndAfterARestart_AreInTheResult()
    {
        _bench.Stage("first", 50, 2, (context, _) =>
        {
            context.Remark("h2 keeps b.");
            return Task.CompletedTask;
        });
        _bench.Seed("first", 1, StepStatus.Succeeded);
        _bench.Store.AttemptOf("first", 1).Activity = "h1 keeps a.";

        _bench.Run();

        Assert.Equal("h1 keeps a.\nh2 keeps b.", _bench.Store.Reason);
    }

    [Fact]
    public void RunAsync_UnitRunsLongerThanPlanned_Fails()
    {
        _bench.Sessions.Respond = (_, command, _) =>
        {
            if (!command.Summary.English.StartsWith("Follow", StringComparison.Ordinal))
            {
                return Task.FromResult(FakeSessions.Ok(""));
            }

            _bench.Time.Advance(TimeSpan.FromSeconds(10));
            return Task.FromResult(FakeSessions.Ok("running 0 0 -\n"));
        };

        _bench.Stage("first", 50, 1, (context, _) => context.RunInBackgroundAsync(FakeStep.LongChange)).Run();

        Assert.Contains("still runs after 30 minutes", _bench.Store.Reason);
    }

    // Otherwise a host could delay a deployment for ever by closing the connection in between.
    [Fact]
    public void RunAsync_ConnectionIsLostWhileAUnitRunsTooLong_LimitCountsFromItsStart()
    {
        var unit = BackgroundUnit.For(Samples.DeploymentId, "first", "h1", 1, "long");
        var followed = 0;
        _bench.Sessions.Respond = async (host, command, stop) =>
        {
            if (command.Summary.English.StartsWith("Check for commands", StringComparison.Ordinal))
            {
                return FakeSessions.Ok(unit.Name + "\n");
            }

            if (!command.Summary.English.StartsWith("Follow", StringComparison.Ordinal))
            {
                return FakeSessions.Ok("");
            }

            await Task.Delay(TimeSpan.FromSeconds(10), _bench.Time, stop);
            return ++followed % 75 == 0
                ? throw new HostUnreachableException(host.Name, "the connection was lost")
                : FakeSessions.Ok("running 0 0 -\n");
        };

        _bench.Stage("first", 50, 1, (context, _) => context.RunInBackgroundAsync(FakeStep.LongChange)).Run();

        Assert.Contains("still runs after 30 minutes", _bench.Store.Reason);
        Assert.InRange(followed, 150, 200);
    }
}
