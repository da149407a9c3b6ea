using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Tests.Steps;

public sealed class UpgradeNodeTests
{
    private const string Old = "v1.20.1 True",
        Right = "v1.20.2 True";

    private readonly StepBench _worker = new StepBench("drain-node", "h4")
        .With(new UpgradeNode(), new DrainOptions())
        .On("h1", "api-ready", "")
        .On("h1", "version", Old, Right)
        .On("h1", "node", "node/h4\n")
        .On("h1", "drained-pods", "")
        .On("h4", "kubelet-rejection", "")
        .On("h4", "runtime", "right\n")
        .On("h4", "binaries", "kubelet is old\n", "right\n");

    [Fact]
    public void RunAsync_KubeletRejectsItsConfiguration_GoesBackAndFails()
    {
        var e = _worker.On("h1", "version", Old).On("h4", "kubelet-rejection", "", "[ERROR kubelet]: unknown flag\n").RunFails();

        Assert.EndsWith("[ERROR kubelet]: unknown flag", e.Message, StringComparison.Ordinal);
        Assert.Equal(["h4 restart-kubelet", "h4 go-back", "h1 uncordon"], _worker.Changes.TakeLast(3));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void RunAsync_KubeletCannotGoBack_StaysCordonedWithTheFirstError(bool isEarlierPlan)
    {
        var bench = isEarlierPlan ? _worker.Without("go-back") : _worker.On("h4", "go-back", FakeSessions.Result(1, "", "no runtime\n"));

        var e = bench.On("h1", "version", Old).On("h4", "kubelet-rejection", "[ERROR kubelet]: unknown flag\n").RunFails();

        Assert.EndsWith("unknown flag", e.Message, StringComparison.Ordinal);
        Assert.DoesNotContain("h1 uncordon", bench.Changes);
    }

    [Fact]
    public void RunAsync_EarlierPlanAndSlowKubelet_Waits()
    {
        _worker.Without("kubelet-rejection").On("h1", "version", Old, Old, Right).Run();

        Assert.Contains("h1 uncordon", _worker.Changes);
    }

    [Fact]
    public void RunAsync_OldWorker_IsUpgradedWhileItIsDrained()
    {
        _worker.Run();

        Assert.Equal(
            ["h1 cordon", "h1 drain", "h4 configure", "h4 install-binaries", "h4 restart-kubelet", "h4 forget-copies", "h1 uncordon"],
            _worker.Changes
        );
    }

    [Fact]
    public void RunAsync_ContainerRuntimeIsTooOldForTheNewKubelet_IsReplaced()
    {
        _worker.On("h4", "runtime", "ours in a version that this kubelet cannot use: 1.4.13\n", "right\n").Run();

        Assert.Equal(["h1 cordon", "h1 drain", "h4 install-runtime", "h4 configure"], _worker.Changes.Take(4));
    }

    // The panel may have stopped before it could uncordon the node.
    [Fact]
    public void RunAsync_AlreadyUpgraded_IsOnlyUncordoned()
    {
        _worker.On("h1", "version", Right).Run();

        Assert.Equal(["h4 forget-copies", "h1 uncordon"], _worker.Changes);
    }

    [Theory]
    [InlineData("v1.20.2 False")]
    [InlineData("v1.20.2 Unknown")]
    [InlineData("v1.20.2")]
    [InlineData("")]
    public void RunAsync_NodeIsNotReadyInTheNewVersion_IsUpgradedAgain(string state)
    {
        _worker.On("h1", "version", state, Right).Run();

        Assert.Contains("h4 restart-kubelet", _worker.Changes);
    }

    [Fact]
    public void RunAsync_DrainFails_KeepsItsVersionAndIsUncordoned()
    {
        var e = _worker.On("h1", "drain", FakeSessions.Result(1, "", "Cannot evict pod.\n")).RunFails();

        Assert.Contains("Cannot evict pod.", e.Message, StringComparison.Ordinal);
        Assert.Equal(["h1 cordon", "h1 drain", "h1 uncordon"], _worker.Changes.Distinct());
        Assert.Contains("The node is not drained, so it keeps its version and is uncordoned again.", _worker.Store.LogTexts);
    }

    [Fact]
    public void RunAsync_KubeletDoesNotStart_GoesBack()
    {
        var e = _worker.On("h1", "version", Old).Takes("h1", "version", 2).RunFails();

        Assert.Contains("kubelet is v1.20.1, and Ready is True", e.Message, StringComparison.Ordinal);
        Assert.Equal(["h4 restart-kubelet", "h4 go-back", "h1 uncordon"], _worker.Changes.TakeLast(3));
    }

    // Through another master, because its own API server can restart with its kubelet.
    [Fact]
    public void RunAsync_OldMaster_IsUpgradedThroughAnother()
    {
        var bench = new StepBench("upgrade-node", "h1")
            .On("h2", "api-ready", "")
            .On("h1", "api-ready", "")
            .On("h2", "version", Old, Right)
            .On("h2", "node", "node/h1\n")
            .On("h2", "drained-pods", "")
            .On("h1", "members", Etcdctl.Members("h1", "h2", "h3"))
            .On("h1", "runtime", "right\n")
            .On("h1", "binaries", "kubelet is old\n", "right\n");

        bench.Run();

        Assert.Equal(
            [
                "h2 cordon",
                "h2 drain",
                "h1 configure-master",
                "h1 install-binaries",
                "h1 restart-kubelet",
                "h1 forget-copies",
                "h2 uncordon",
            ],
            bench.Changes
        );
    }

    [Fact]
    public void RunAsync_NewKubeletStopsTheApiServerAfterItWasReady_DoesNotGoOn()
    {
        var bench = new StepBench("upgrade-node", "h1")
            .On("h2", "api-ready", "")
            .On("h1", "api-ready", FakeSessions.Ok(""), FakeSessions.Ok(""), FakeSessions.Result(1, "", "connection refused\n"))
            .On("h2", "version", Right)
            .On("h1", "members", Etcdctl.Members("h1", "h2", "h3"));

        Assert.Contains("connection refused", bench.RunFails().Message, StringComparison.Ordinal);
        Assert.Empty(bench.Changes);
    }

    [Fact]
    public void Commands_OnlyNode_IsNotDrained()
    {
        var keys = new UpgradeNode()
            .Commands(Samples.Input(masters: 1, workers: 0), Samples.Member(1, NodeRole.ControlPlane), new DrainOptions())
            .Select(c => c.Key)
            .ToList();

        Assert.DoesNotContain("cordon", keys);
        Assert.DoesNotContain("drain", keys);
        Assert.Contains("restart-kubelet", keys);
    }
}
