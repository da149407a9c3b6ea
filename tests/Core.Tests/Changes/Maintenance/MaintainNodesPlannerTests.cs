using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Plans;
using ClusterPanel.Core.Steps;
using ClusterPanel.Core.Tests.Steps;

namespace ClusterPanel.Core.Tests.Changes;

public sealed class MaintainNodesPlannerTests
{
    private static readonly MaintenanceWork Drain = new(new DrainOptions(), null, null);
    private static readonly MaintenanceWork Restart = new(new DrainOptions(), null, new RestartOptions(false));

    private readonly ClusterChangeBench _bench = new();

    [Fact]
    public async Task PreviewAsync_RestartOfMastersAndWorkers_HandlesMastersAloneAndWorkersInAWave()
    {
        var plan = await _bench.PlanAsync(Of(Restart, 2, 1, 2, 4, 5));

        Assert.Equal(
            [
                "lists-without-1: h4 h5",
                "enter-maintenance-1: h1",
                "drain-node-1: h1",
                "restart-host-1: h1",
                "verify-node-1: h1",
                "uncordon-node-1: h1",
                "lists-with-1: h4 h5",
                "lists-without-2: h4 h5",
                "enter-maintenance-2: h2",
                "drain-node-2: h2",
                "restart-host-2: h2",
                "verify-node-2: h2",
                "uncordon-node-2: h2",
                "lists-with-2: h4 h5",
                "enter-maintenance: h4 h5",
                "drain-node: h4 h5",
                "restart-host: h4 h5",
                "verify-node: h4 h5",
                "uncordon-node: h4 h5",
                "spread-dns: h1",
            ],
            plan.Stages.Select(s => $"{s.Key}: {string.Join(' ', s.Hosts.Select(h => h.Member.HostName))}")
        );
        Assert.Equal(["lists-without-1", "lists-without-2"], plan.Stages.Where(s => s.MayPause).Select(s => s.Key));
        Assert.Equal(["lists-with-1", "lists-with-2"], plan.Stages.Select(s => s.UndoneBy).OfType<string>());
        Assert.Equal([("enter-maintenance", 2)], plan.Stages.Where(s => s.Wave is not null).Select(s => (s.Key, s.Wave!.Value)));
        Assert.Equal("Restart masters h1, h2 and workers h4, h5 of cluster blue", plan.Title);
        Assert.Null(plan.Warning);
    }

    [Fact]
    public async Task PreviewAsync_OnlyADrain_LeavesTheNodesCordoned()
    {
        var plan = await _bench.PlanAsync(Of(Drain, 1, 4));

        Assert.Equal(["enter-maintenance", "drain-node", "spread-dns"], plan.Stages.Select(s => s.Key));
        // Without its mark, a later maintenance or upgrade does not uncordon the node.
        Assert.Contains(
            "annotate --overwrite node h4 clusterpanel-cordoned-\n",
            plan.Stages[0].Hosts[0].Commands.Single(c => c.Key == "cordon").Script,
            StringComparison.Ordinal
        );
        Assert.Equal("Drain worker h4 of cluster blue", plan.Title);
    }

    // Either they do not count, or one more node can be unavailable.
    [Theory]
    [InlineData(true, "most='1' -v stay=' h5 h4 '")]
    [InlineData(false, "most='2' -v stay='  '")]
    public async Task PreviewAsync_NodesThatStayCordoned_AreNotWaitedFor(bool onlyDrains, string limits)
    {
        _bench.Api.Cordoned.Add("h5");

        var plan = await _bench.PlanAsync(Of(onlyDrains ? Drain : Restart, 1, 4, 5));

        Assert.All(plan.Stages[0].Hosts, h =>
            Assert.Contains(limits, h.Commands.Single(c => c.Key == "other-nodes").Script, StringComparison.Ordinal)
        );
    }

    [Fact]
    public async Task PreviewAsync_OnlyNodeOfItsCluster_IsNotDrainedBeforeItRestarts()
    {
        _bench.Cluster.Spec = Samples.Spec(masters: 1, workers: 0);
        _bench.Etcd = Etcdctl.Members("h1");

        var plan = await _bench.PlanAsync(Of(Restart, 1, 1));

        Assert.Equal(["enter-maintenance-1", "restart-host-1", "verify-node-1", "uncordon-node-1"], plan.Stages.Select(s => s.Key));
        Assert.Contains("pods stop", plan.Warning?.English, StringComparison.Ordinal);
    }

    [Fact]
    public async Task PreviewAsync_CommandWithoutDrain_IsInThePlanAndCordonsNothing()
    {
        var plan = await _bench.PlanAsync(Of(new MaintenanceWork(null, new CommandOptions("apt-get -y upgrade"), null), 1, 4));

        Assert.Equal(["enter-maintenance", "run-command", "verify-node"], plan.Stages.Select(s => s.Key));
        Assert.Equal("Check cluster", plan.Stages[0].Title);
        Assert.DoesNotContain(plan.Stages[0].Hosts[0].Commands, c => c.Key == "cordon");
        Assert.Contains("\napt-get -y upgrade\n", plan.Stages[1].Hosts[0].Commands[0].Script, StringComparison.Ordinal);
    }

    [Fact]
    public async Task StartAsync_Command_NeedsThePasswordAgain()
    {
        var change = Of(new MaintenanceWork(null, new CommandOptions("true"), null), 1, 4);
        var preview = await _bench.PreviewAsync(change);
        _bench.Access.NoPassword = true;

        await Assert.ThrowsAnyAsync<RefusedException>(() => _bench.StartAsync(change, preview.Hash));

        Assert.Empty(_bench.Store.Plans);
    }

    [Fact]
    public async Task StartAsync_Command_IsInTheAuditLogWithoutSecrets()
    {
        var change = Of(new MaintenanceWork(null, new CommandOptions("apt-get update\nregister --password=Sommer2024"), null), 1, 4);

        await _bench.StartAsync(change, (await _bench.PreviewAsync(change)).Hash);

        Assert.EndsWith(
            ", command: apt-get update\nregister --password=[redacted]",
            Assert.Single(_bench.Store.Entries).After,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task StartAsync_WithAWindow_StoresItWithThePlan()
    {
        var change = Of(Restart, 1, 4);
        var preview = await _bench.PreviewAsync(change);
        var window = new MaintenanceWindow([DayOfWeek.Sunday], new TimeOnly(1, 0), new TimeOnly(5, 0), "UTC");

        var deployment = await _bench.StartAsync(change with { Start = new(window, true) }, preview.Hash);

        Assert.Equal(
            (window, true),
            (_bench.Store.Plans[deployment.Id].Start!.Window, _bench.Store.Plans[deployment.Id].Start!.NeedsApproval)
        );
        Assert.Equal(preview.Hash, _bench.Store.Plans[deployment.Id].Hash());
    }

    [Fact]
    public async Task StartAsync_WindowWithoutDays_IsRefused()
    {
        var change = Of(Restart, 1, 4);
        var preview = await _bench.PreviewAsync(change);
        var window = new MaintenanceWindow([], new TimeOnly(1, 0), new TimeOnly(5, 0), "UTC");

        var e = await Assert.ThrowsAsync<InvalidInputException>(() =>
            _bench.StartAsync(change with { Start = new(window, false) }, preview.Hash)
        );

        Assert.Equal("window", Assert.Single(e.Errors).Field);
    }

    [Fact]
    public async Task PreviewAsync_ChosenNodeIsNotReady_ComesFirst()
    {
        _bench.Api.NotReady.Add("h5");

        var plan = await _bench.PlanAsync(Of(Restart, 1, 4, 5));

        Assert.Equal(["h5", "h4"], plan.Stages[0].Hosts.Select(h => h.Member.HostName));
    }

    [Fact]
    public async Task PreviewAsync_AnotherNodeIsCordoned_NamesIt()
    {
        _bench.Api.Cordoned.Add("h5");

        var e = await Assert.ThrowsAsync<InvalidInputException>(() => _bench.PreviewAsync(Of(Restart, 1, 4)));

        Assert.Equal("maxUnavailable", Assert.Single(e.Errors).Field);
        Assert.Contains("h5", e.Message, StringComparison.Ordinal);
        Assert.NotEmpty((await _bench.PlanAsync(Of(Restart, 1, 4) with { MaxUnavailable = 2 })).Stages);
        Assert.NotEmpty((await _bench.PlanAsync(Of(Restart, 2, 4))).Stages);
    }

    [Fact]
    public async Task PreviewAsync_MasterWithoutASpareOne_IsRefusedUnlessItIsOnlyDrained()
    {
        _bench.Etcd = Etcdctl.Members("h1", "h2!", "h3");

        var e = await Assert.ThrowsAsync<InvalidInputException>(() => _bench.PreviewAsync(Of(Restart, 1, 1)));

        Assert.Equal("hosts", Assert.Single(e.Errors).Field);
        Assert.NotEmpty((await _bench.PlanAsync(Of(Drain, 1, 1))).Stages);
    }

    [Fact]
    public async Task PreviewAsync_HostIsOff_IsRefused()
    {
        _bench.SwitchOff("h4");

        var e = await Assert.ThrowsAsync<InvalidInputException>(() => _bench.PreviewAsync(Of(Restart, 1, 4)));

        Assert.Contains("h4 is unreachable", e.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task PreviewAsync_RestartWithoutDrain_WarnsAboutThePods() =>
        Assert.Contains(
            "pods stop",
            (await _bench.PlanAsync(Of(Restart with { Drain = null }, 1, 4))).Warning?.English,
            StringComparison.Ordinal
        );

    [Theory]
    [InlineData(8, 1, 5, 30, "true", "hosts")]
    [InlineData(4, 0, 5, 30, "true", "workersAtOnce")]
    [InlineData(4, 101, 5, 30, "true", "workersAtOnce")]
    [InlineData(4, 1, 0, 30, "true", "drainMinutes")]
    [InlineData(4, 1, 5, 0, "true", "commandMinutes")]
    [InlineData(4, 1, 5, 30, " \n", "command")]
    [InlineData(4, 1, 5, 30, "echo \u001b[2J", "command")]
    [InlineData(4, 1, 5, 30, "true\nCLUSTERPANEL_SCRIPT\nreboot", "command")]
    [InlineData(4, 1, 5, 30, "true\nclusterpanel-begin", "command")]
    [InlineData(4, 1, 5, 30, "true\nclusterpanel-end\nreboot", "command")]
    public async Task PreviewAsync_InvalidRequest_NamesTheField(int host, int width, int drain, int minutes, string command, string field)
    {
        var work = new MaintenanceWork(new DrainOptions(drain), new CommandOptions(command, minutes), null);

        var e = await Assert.ThrowsAsync<InvalidInputException>(() => _bench.PreviewAsync(Of(work, width, host)));

        Assert.Equal(field, Assert.Single(e.Errors).Field);
    }

    [Fact]
    public async Task PreviewAsync_NothingToDo_IsRefused()
    {
        var e = await Assert.ThrowsAsync<InvalidInputException>(() => _bench.PreviewAsync(Of(new MaintenanceWork(null, null, null), 1, 4)));

        Assert.Equal("drain", Assert.Single(e.Errors).Field);
    }

    private static MaintainNodes Of(MaintenanceWork work, int workersAtOnce, params int[] hosts) =>
        new(Samples.ClusterId, [.. hosts.Select(Samples.HostId)], work, workersAtOnce);
}
