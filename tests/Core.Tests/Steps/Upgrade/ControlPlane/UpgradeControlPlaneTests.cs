namespace ClusterPanel.Core.Tests.Steps;

public sealed class UpgradeControlPlaneTests
{
    private const string Old = "kubeadm has not upgraded it to v1.20.2\n",
        Right = "right\n",
        Pods = "etcd a:1 a:1 true\nkube-apiserver a:v1.20.2 a:v1.20.1 false\n";

    private readonly StepBench _bench = new StepBench("upgrade-control-plane", "h1")
        .On("h1", "api-ready", "")
        .On("h1", "removed-masters", "")
        .On("h1", "members", Etcdctl.Members("h1", "h2", "h3"))
        .On("h1", "pods", Pods);

    [Fact]
    public void RunAsync_OldVersion_IsUpgradedAndVerified()
    {
        _bench.On("h1", "state", Old, Right).Run();

        Assert.Equal(["h1 upgrade"], _bench.Changes);
    }

    [Fact]
    public void RunAsync_AlreadyUpgraded_ChangesNothing()
    {
        _bench.On("h1", "state", Right).Run();

        Assert.Empty(_bench.Changes);
    }

    [Fact]
    public void RunAsync_AnotherMemberIsUnhealthy_DoesNotBegin()
    {
        var e = _bench.On("h1", "state", Old).On("h1", "members", Etcdctl.Members("h1", "h2!", "h3")).RunFails();

        Assert.Contains("h2 unhealthy", e.Message, StringComparison.Ordinal);
        Assert.Empty(_bench.Changes);
    }

    [Fact]
    public void RunAsync_PodOfARemovedMasterStays_DoesNotBegin()
    {
        var e = _bench
            .On("h1", "state", Old, Right)
            .On("h1", "removed-masters", FakeSessions.Result(1, "kube-apiserver-h9\n", ""))
            .RunFails();

        Assert.Contains("kube-apiserver-h9", e.Message, StringComparison.Ordinal);
        Assert.Empty(_bench.Changes);
    }

    // "static Pod hash for component kube-apiserver on Node h1 did not change after 5m0s"
    [Fact]
    public void RunAsync_KubeadmGivesUpOnce_RunsItAgainAndSaysWhatRuns()
    {
        _bench
            .On("h1", "state", Old, Right)
            .On("h1", "upgrade", FakeSessions.Result(1, "", "timed out waiting for the condition\n"), FakeSessions.Ok(""))
            .Run();

        Assert.Equal(["h1 upgrade", "h1 forget upgrade", "h1 upgrade"], _bench.Changes);
        Assert.Contains(_bench.Store.LogTexts, t =>
            t.Contains(
                "kube-apiserver has a:v1.20.2 in its manifest, and a:v1.20.1 in its pod, which is not ready",
                StringComparison.Ordinal
            )
        );
    }

    [Fact]
    public void RunAsync_KubeadmGivesUpAgain_Fails()
    {
        var e = _bench
            .On("h1", "state", Old)
            .On("h1", "upgrade", FakeSessions.Result(1, "", "timed out waiting for the condition\n"))
            .RunFails();

        Assert.Equal("timed out waiting for the condition", e.LastLines[^1]);
        Assert.Equal(["h1 upgrade", "h1 forget upgrade", "h1 upgrade"], _bench.Changes);
    }

    [Fact]
    public void RunAsync_NewStaticPodDoesNotStart_FailsWithoutASecondTry()
    {
        var e = _bench
            .On("h1", "state", Old)
            .On("h1", "upgrade", FakeSessions.Result(10, "", "a static pod of v1.20.2 did not start\n"))
            .RunFails();

        Assert.Equal(10, e.ExitCode);
        Assert.Equal(["h1 upgrade"], _bench.Changes);
    }

    [Fact]
    public void RunAsync_ManifestKeepsItsVersion_Fails()
    {
        var e = _bench.On("h1", "state", Old, "kube-scheduler has another version\n").RunFails();

        Assert.Equal(["kube-scheduler has another version"], e.LastLines);
    }
}
