using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Steps;
using ClusterPanel.Core.Upgrades;

namespace ClusterPanel.Core.Tests.Steps;

public sealed class DrainNodeTests
{
    private const string Web = "pod default/web-0|1|running||map[app:web]\n";
    private const string WithData = "empty-dir default/web-0|map[app:web]\n";
    private const string Dns = "pod kube-system/coredns-a-b|2|running||map[k8s-app:kube-dns]\n";
    private const string Bare = "pod default/shell|3|alone||\n";

    private static readonly CommandResult Refused = FakeSessions.Result(
        1,
        "default/web-0: it would violate the pod's disruption budget.\n",
        ""
    );

    private readonly StepBench _bench = new StepBench("drain-node", "h4")
        .On("h1", "api-ready", "")
        .On("h1", "node", "node/h4\n")
        .On("h1", "drained-pods", Web, "")
        .On("h1", "budgets", "selects default/db|3|3|3|map[matchLabels:map[app:db]]\nselects default/web|2|2|2|map[]\n");

    [Fact]
    public void RunAsync_PodsGoAtOnce_CordonsAndDrainsOnAMaster()
    {
        _bench.Run();

        Assert.Equal(["h1 cordon", "h1 drain"], _bench.Changes);
    }

    // A machine with the same name has replaced it, or was to replace it.
    [Theory]
    [InlineData("10.0.0.99\n", false)]
    [InlineData("10.0.0.99 2001:db8::99\n", false)]
    [InlineData("10.0.0.13\n", true)]
    [InlineData("", true)]
    public void RunAsync_AnotherMemberHasTheName_DrainsItsOwnNodeOnly(string address, bool drains)
    {
        var bench = new StepBench("drain-node", "h3", "10.0.0.99", NodeRole.ControlPlane)
            .On("h1", "api-ready", "")
            .On("h1", "node", "node/h3\n")
            .On("h1", "drained-pods", "")
            .On("h1", "whose", address);

        bench.Run();

        Assert.Equal(drains ? ["h1 cordon", "h1 drain"] : [], bench.Changes);
        Assert.Equal(
            !drains,
            bench.Store.LogTexts.Contains("Skipped: the Node h3 belongs to twin at 10.0.0.99, which stays in the cluster.")
        );
    }

    [Fact]
    public void RunAsync_BudgetAllowsItLater_TriesEveryFiveSeconds()
    {
        _bench.On("h1", "drained-pods", [.. Enumerable.Repeat(Web, 25), ""]).On("h1", "drain", Refused, Refused, FakeSessions.Ok("")).Run();

        Assert.Equal(3, _bench.Changes.Count(c => c == "h1 drain"));
    }

    [Fact]
    public void RunAsync_BudgetNeverAllowsIt_FailsAtTheLimitAndNamesTheObstacle()
    {
        var e = _bench.On("h1", "drained-pods", Web).On("h1", "drain", Refused).RunFails();

        Assert.Equal(FailureKind.Permanent, e.Kind);
        Assert.Contains(
            DrainMessages.Stays(NodeStepMessages.BudgetBlocksEviction("default/web", 2, 2), "default/web-0").English,
            e.Message,
            StringComparison.Ordinal
        );
        Assert.DoesNotContain("default/db", e.Message, StringComparison.Ordinal);
        Assert.InRange(_bench.Seconds, 300, 302);
    }

    [Fact]
    public void RunAsync_BudgetsCannotBeRead_SaysSoAndKeepsDraining()
    {
        var e = _bench
            .On("h1", "drained-pods", Web)
            .On("h1", "budgets", "selects " + new string('2', 100_000))
            .On("h1", "drain", Refused)
            .RunFails();

        Assert.Contains(_bench.Store.LogTexts, t => t.StartsWith(NodeStepMessages.BudgetList.English, StringComparison.Ordinal));
        Assert.Contains("it would violate", e.Message, StringComparison.Ordinal);
        Assert.InRange(_bench.Seconds, 300, 302);
    }

    [Fact]
    public void RunAsync_PodReturnsBecauseItToleratesTheCordon_LeavesTheNewOne()
    {
        const string Returned = "pod default/web-1|9|running||\n";

        _bench.On("h1", "drained-pods", Web, "pod default/web-0|1|terminating||\n" + Returned, Returned).Run();

        Assert.Equal("default/web-0 1\n", _bench.Inputs["drain"]);
        Assert.Equal(3, _bench.Did.Count(d => d == "h1 drained-pods"));
    }

    [Theory]
    [InlineData("terminating|", "within its grace period")]
    [InlineData("overdue|", "kubelet")]
    [InlineData("overdue|a.example/one two", "a.example/one, two")]
    [InlineData("running|", "denied by a webhook")]
    [InlineData("alone|", "no controller")]
    public void RunAsync_PodStays_NamesItAndItsCause(string state, string cause)
    {
        var e = _bench
            .On("h1", "drained-pods", $"pod default/web-0|1|{state}|\n")
            .On("h1", "drain", FakeSessions.Result(1, "default/web-0: denied by a webhook\n", ""))
            .Takes("h1", "drained-pods", 60)
            .RunFails();

        Assert.Matches($"pod default/web-0 .*{cause}", e.Message);
        Assert.DoesNotContain("budget", e.Message, StringComparison.OrdinalIgnoreCase);
    }

    [Fact]
    public void RunAsync_PodWithoutController_FailsAtOnceAndEvictsNothing()
    {
        _bench.Accepted.Add("pod:default/other");

        var e = _bench.On("h1", "drained-pods", Web + Bare, "").RunFails();

        Assert.Contains("accept pod:default/shell", e.Message, StringComparison.Ordinal);
        Assert.Equal(["h1 cordon"], _bench.Changes);
    }

    [Fact]
    public void RunAsync_PodWithoutControllerIsAccepted_EvictsIt()
    {
        _bench.Accepted.Add("pod:default/shell");

        _bench.On("h1", "drained-pods", Web + Bare, "").Run();

        Assert.Equal("default/shell 3\ndefault/web-0 1\n", _bench.Inputs["drain"]);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void RunAsync_PodWithEmptyDirIsNotAccepted_FailsAtOnceAndEvictsNothing(bool force)
    {
        var e = _bench.With(new DrainNode(), new DrainOptions(Force: force)).On("h1", "drained-pods", Web + WithData, "").RunFails();

        Assert.Matches("default/web-0 would lose .* accept empty-dir", e.Message);
        Assert.Equal(["h1 cordon"], _bench.Changes);
    }

    [Fact]
    public void RunAsync_PodWithEmptyDirIsAccepted_EvictsIt()
    {
        _bench.Accepted.Add("empty-dir");

        _bench.On("h1", "drained-pods", Web + WithData, "").Run();

        Assert.Equal("default/web-0 1\n", _bench.Inputs["drain"]);
    }

    [Fact]
    public void RunAsync_Forced_WaitsOnlyForTheGracePeriod()
    {
        _bench.With(new DrainNode(), new DrainOptions(Force: true)).On("h1", "drained-pods", Bare, "pod default/shell|3|overdue||\n").Run();

        Assert.Equal("default/shell 3\n", _bench.Inputs["drain"]);
    }

    [Fact]
    public void RunAsync_FirstTenPodsAreRefusedSlowly_GivesTheNextItsTurn()
    {
        var pods = string.Concat(Enumerable.Range(10, 11).Select(i => $"pod default/p{i}|{i}|running||\n"));

        _bench.On("h1", "drained-pods", pods, pods, "").On("h1", "drain", Refused).Takes("h1", "drained-pods", 20).Run();

        Assert.StartsWith("default/p20 20\n", _bench.Inputs["drain"], StringComparison.Ordinal);
    }

    [Fact]
    public void RunAsync_PodsWithTheLabelOfTheDns_AreGuardedOnlyInKubeSystem()
    {
        _bench.On("h1", "drained-pods", Dns + "pod tenant/dns|4|running||map[k8s-app:kube-dns]\n", "").Run();

        Assert.Equal("kube-system/coredns-a-b 2 dns\ntenant/dns 4\n", _bench.Inputs["drain"]);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void RunAsync_DnsHasNoOtherPlace_FailsOnlyIfTheNodeLeaves(bool leaves)
    {
        var bench = new StepBench("drain-node", "h4", spec =>
            spec with
            {
                Members = [.. spec.Members.Where(m => !leaves || m.HostName != "h4")],
            }
        )
            .On("h1", "api-ready", "")
            .On("h1", "node", "node/h4\n")
            .On("h1", "budgets", "")
            .On("h1", "drained-pods", Dns)
            .On("h1", "drain", FakeSessions.Result(NodeDrain.DnsHasNoPlace, "", ""))
            .Takes("h1", "drain", 60);

        Assert.Equal(leaves ? typeof(CommandFailedException) : null, Record.Exception(bench.Run)?.GetType());
    }

    [Fact]
    public void RunAsync_EarlierPlan_RepeatsItsDrainUntilItSucceeds()
    {
        _bench.Without("drained-pods").On("h1", "drain", Refused, Refused, FakeSessions.Ok("")).Run();

        Assert.Equal(3, _bench.Changes.Count(c => c == "h1 drain"));
    }

    [Fact]
    public void RunAsync_NodeDoesNotExist_ChangesNothing()
    {
        _bench.On("h1", "node", "").Run();

        Assert.Empty(_bench.Changes);
    }
}
