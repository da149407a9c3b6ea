using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Tests.Steps;

/// <summary>The steps that maintain a node: cordon it, run a command, restart the host and uncordon it.</summary>
public sealed class MaintenanceTests
{
    private static readonly string Id = $"{Samples.DeploymentId}\n";

    private readonly StepBench _enter = new StepBench("enter-maintenance", "h4").On("h1", "api-ready", "").On("h1", "other-nodes", "");
    private readonly StepBench _restart = new("restart-host", "h4");

    [Fact]
    public void EnterMaintenance_OtherNodesAreAvailable_CordonsTheNode()
    {
        _enter.Run();

        Assert.Equal(["h1 cordon"], _enter.Changes);
    }

    [Fact]
    public void EnterMaintenance_UserHasSkippedAnotherNode_NamesItToTheCheck()
    {
        _enter.Store.Ask(RequestKind.Skip, Samples.HostId(5));

        _enter.Run();

        Assert.Equal("h5\n", _enter.Inputs["cordon"]);
    }

    [Fact]
    public void EnterMaintenance_NodeIsNotCordoned_OnlyChecksTheOthers()
    {
        _enter.With(new EnterMaintenance(), new MaintenanceLimits(1, Cordons: false)).Run();

        Assert.Equal(["h1 api-ready", "h1 other-nodes"], _enter.Did);
    }

    [Fact]
    public void EnterMaintenance_AnotherHostOfTheWaveWasFaster_WaitsForIt()
    {
        var faster = FakeSessions.Result(1, "h5 is cordoned\n", "");

        _enter.On("h1", "cordon", faster, FakeSessions.Ok("")).Run();

        Assert.Equal(["h1 cordon", "h1 cordon"], _enter.Changes);
    }

    [Fact]
    public void EnterMaintenance_AnotherNodeStaysUnavailable_FailsAndNamesIt()
    {
        var e = _enter.On("h1", "other-nodes", FakeSessions.Result(1, "h5 is not Ready\n", "")).Takes("h1", "other-nodes", 2).RunFails();

        Assert.Contains("h5 is not Ready", e.Message, StringComparison.Ordinal);
        Assert.Empty(_enter.Changes);
        Assert.InRange(_enter.Seconds, 600, 610);
    }

    [Theory]
    [InlineData("h3", true)]
    [InlineData("h3!", false)]
    [InlineData("h3?", false)]
    public void EnterMaintenance_Master_NeedsAMajorityOfTheOtherMembers(string third, bool cordons)
    {
        var bench = new StepBench("enter-maintenance", "h1")
            .On("h2", "api-ready", "")
            .On("h2", "members", Etcdctl.Members("h1", "h2", third))
            .Takes("h2", "members", 2)
            .On("h2", "other-nodes", "");

        if (cordons)
        {
            bench.Run();
        }
        else
        {
            Assert.Contains("1 of 3 etcd members would be healthy", bench.RunFails().Message, StringComparison.Ordinal);
        }

        Assert.Equal(cordons ? ["h2 cordon"] : [], bench.Changes);
    }

    [Fact]
    public void EnterMaintenance_MasterIsOnlyDrained_NeedsNoMajority()
    {
        var bench = new StepBench("enter-maintenance", "h1")
            .With(new EnterMaintenance(), new MaintenanceLimits(null, Uncordons: false))
            .On("h2", "api-ready", "")
            .On("h2", "other-nodes", "");

        bench.Run();

        Assert.Equal(["h2 api-ready", "h2 other-nodes", "h2 cordon"], bench.Did);
    }

    [Theory]
    [InlineData("h3", true)]
    [InlineData("h3!", false)]
    public void RestartHost_Master_ChecksTheMajorityAgain(string third, bool restarts)
    {
        var bench = new StepBench("restart-host", "h1")
            .On("h1", "restart-state", "needed: /run/reboot-required exists\n", "restarted\n")
            .On("h2", "api-ready", "")
            .On("h2", "members", Etcdctl.Members("h1", "h2", third))
            .Takes("h2", "members", 2);

        if (restarts)
        {
            bench.Run();
        }
        else
        {
            Assert.Contains("1 of 3 etcd members would be healthy", bench.RunFails().Message, StringComparison.Ordinal);
        }

        Assert.Equal(restarts ? ["h1 restart"] : [], bench.Changes);
    }

    [Fact]
    public void RunCommand_Fails_ShowsItsLastLines()
    {
        var bench = new StepBench("run-command", "h4").On(
            "h4",
            "run",
            FakeSessions.Result(1, "", "no such package\nthe command exited with 100\n")
        );

        var e = bench.RunFails();

        Assert.Equal(["no such package", "the command exited with 100"], e.LastLines);
        Assert.Equal(["h4 run"], bench.Did);
    }

    [Fact]
    public void RestartHost_HostAsksForIt_RestartsItOnceAndWaits()
    {
        _restart.On("h4", "restart-state", "needed: /run/reboot-required exists\n", "restarting\n", "restarted\n").Run();

        Assert.Equal(["h4 restart"], _restart.Changes);
        Assert.Equal(Id, _restart.Inputs["restart"]);
        Assert.Contains(_restart.Store.LogTexts, t => t.Contains("/run/reboot-required", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData(true, 0)]
    [InlineData(false, 1)]
    public void RestartHost_HostDoesNotAskForIt_DependsOnTheOption(bool onlyIfNeeded, int restarts)
    {
        _restart.With(new RestartHost(), new RestartOptions(onlyIfNeeded)).On("h4", "restart-state", "not needed\n", "restarted\n").Run();

        Assert.Equal(restarts, _restart.Changes.Count());
    }

    [Theory]
    [InlineData("restarting")]
    [InlineData("restarted")]
    public void RestartHost_AlreadyRequested_DoesNotRestartAgain(string state)
    {
        _restart.On("h4", "restart-state", state, "restarted").Run();

        Assert.Empty(_restart.Changes);
    }

    [Fact]
    public void RestartHost_HostIsAwayMeanwhile_WaitsForIt()
    {
        _restart.On("h4", "restart-state", "needed: kernel 6.2 is installed, but 6.1 runs\n", "restarted\n");
        var (answer, calls) = (_restart.Sessions.Respond, 0);
        _restart.Sessions.Respond = (host, command, stop) =>
            ++calls is > 2 and < 20 ? throw new HostUnreachableException("h4", "h4 does not respond.") : answer(host, command, stop);

        _restart.Run();

        Assert.Equal(["h4 restart"], _restart.Changes);
    }

    [Fact]
    public void RestartHost_NeverComesBack_FailsAfterTwentyMinutes()
    {
        var e = _restart.On("h4", "restart-state", "restarting\n").Takes("h4", "restart-state", 2).RunFails();

        Assert.Contains("it still shuts down", e.Message, StringComparison.Ordinal);
        Assert.InRange(_restart.Seconds, 1200, 1210);
    }

    [Theory]
    [InlineData("marked", 1)]
    [InlineData("cordoned", 0)]
    [InlineData("schedulable", 0)]
    public void UncordonNode_EachState_UncordonsOnlyWhatTheMaintenanceCordoned(string state, int changes)
    {
        var bench = new StepBench("uncordon-node", "h4").On("h1", "api-ready", "").On("h1", "cordon-state", state, "schedulable");

        bench.Run();

        Assert.Equal(changes, bench.Changes.Count());
        Assert.Equal(
            state == "cordoned",
            bench.Store.LogTexts.Contains("The node was cordoned before the maintenance, and stays cordoned.")
        );
    }
}
