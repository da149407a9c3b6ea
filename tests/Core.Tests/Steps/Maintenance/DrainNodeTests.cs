using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Steps;
using ClusterPanel.Core.Tests.Shell;

namespace ClusterPanel.Core.Tests.Steps;

public sealed class DrainNodeTests
{
    private readonly StepBench _bench = new StepBench("drain-node", "h4")
        .On("h1", "api-ready", "")
        .On("h1", "node", "node/h4\n")
        .On("h1", "budgets", "default/db 1 3 2\ndefault/web 0 2 2\n");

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
            .On("h1", "whose", address);

        bench.Run();

        Assert.Equal(drains ? ["h1 cordon", "h1 drain"] : [], bench.Changes);
        Assert.Equal(
            !drains,
            bench.Store.LogTexts.Contains("Skipped: the Node h3 belongs to twin at 10.0.0.99, which stays in the cluster.")
        );
    }

    [Fact]
    public void RunAsync_BudgetAllowsItLater_WaitsForIt()
    {
        var refused = FakeSessions.Result(1, "", "Cannot evict pod as it would violate the pod's disruption budget.\n");

        _bench.On("h1", "drain", refused, refused, FakeSessions.Ok("")).Run();

        Assert.Equal(3, _bench.Changes.Count(c => c == "h1 drain"));
    }

    [Fact]
    public void RunAsync_BudgetNeverAllowsIt_FailsAtTheLimitAndNamesTheObstacle()
    {
        var e = _bench
            .On(
                "h1",
                "drain",
                FakeSessions.Result(
                    1,
                    "",
                    "error when evicting pods/\"web-0\": Cannot evict pod as it would violate the pod's disruption budget.\n"
                )
            )
            .RunFails();

        Assert.Equal(FailureKind.Permanent, e.Kind);
        Assert.Contains("pods/\"web-0\"", e.Message, StringComparison.Ordinal);
        Assert.Contains(
            "PodDisruptionBudget default/web blocks the eviction: 2 of its pods are healthy, 2 are required.",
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
            .On("h1", "budgets", "default/web 0 2 " + new string('2', 100_000))
            .On("h1", "drain", FakeSessions.Result(1, "", "Cannot evict pod.\n"))
            .RunFails();

        Assert.Contains("The list of PodDisruptionBudgets of h1 cannot be read: ", e.Message, StringComparison.Ordinal);
        Assert.Contains("Cannot evict pod.", e.Message, StringComparison.Ordinal);
        Assert.InRange(_bench.Seconds, 300, 302);
    }

    [Fact]
    public void RunAsync_NodeDoesNotExist_ChangesNothing()
    {
        _bench.On("h1", "node", "").Run();

        Assert.Empty(_bench.Changes);
    }

    [Theory]
    [InlineData("v1.16.0", false, "--delete-local-data --timeout=20s")]
    [InlineData("v1.18.0", true, "--delete-local-data --timeout=20s --force --disable-eviction --skip-wait-for-delete-timeout=1")]
    [InlineData("v1.19.16", false, "--delete-local-data --timeout=20s")]
    [InlineData("v1.20.0", false, "--delete-emptydir-data --timeout=20s")]
    [InlineData("v1.20.0", true, "--delete-emptydir-data --timeout=20s --force --disable-eviction --skip-wait-for-delete-timeout=1")]
    public void Commands_EachVersion_HaveFlagsThatItsKubectlSupports(string version, bool force, string flags) =>
        Assert.EndsWith($" drain h4 --ignore-daemonsets {flags}", Drain(version, force), StringComparison.Ordinal);

    [Fact]
    public async Task ForcedDrain_KubectlCannotIgnoreBudgets_DeletesThePodsAndWaitsForTheirGracePeriod()
    {
        const string Staying = "kube-system|kube-proxy-x|||DaemonSet\nkube-system|etcd-h4||5f1c|Node\n";
        const string Over = "default|lost-0|2020-01-01T00:00:00Z||StatefulSet\n";
        using var box = new Sandbox();
        box.Folder.Program(
            "kubectl",
            $"""
            case "$*" in
              *" get pods "*) cat {box.Folder.Path}/pods ;;
              *) echo "$*" | sed 's/.*=20s //' >> {box.Folder.Path}/calls ;;
            esac

            """
        );
        var script = Samples.Fence.Guard(Drain("v1.17.0", force: true));

        box.Folder.Write("pods", $"{Staying}{Over}default|web-0|||StatefulSet\ndefault|bare|||\ndefault|slow|2999-01-01T00:00:00Z||Job\n");
        var first = await box.RunAsync(script);
        box.Folder.Write("pods", Staying + Over);
        var second = await box.RunAsync(script);

        Assert.Equal(
            (1, "pod default/web-0 is terminating\npod default/bare is terminating\npod default/slow is terminating\n", ""),
            (first.ExitCode, first.Output, first.Error)
        );
        Assert.Equal((0, "", ""), (second.ExitCode, second.Output, second.Error));
        Assert.Equal("-n default delete pod web-0 bare --wait=false --ignore-not-found\n", box.Folder.Read("calls"));
    }

    private static string Drain(string version, bool force) =>
        new DrainNode()
            .Commands(Samples.Input(version), Samples.Member(4, NodeRole.Worker), new DrainOptions(Force: force))
            .Single(c => c.Key == "drain")
            .Script;
}
