using ClusterPanel.Core.Pki;
using ClusterPanel.Core.Tests.Hosts;
using ClusterPanel.Core.Tests.Pki;

namespace ClusterPanel.Core.Tests.Steps;

public sealed class RunKubeadmInitTests
{
    // The panel creates 16 keys for old Kubernetes, which takes seconds, and none for new Kubernetes.
    private readonly StepBench _bench = Bench(Samples.NewVersion);

    private static StepBench Bench(string version) =>
        new StepBench("kubeadm-init", "h1", version).On("h1", "api-ready", "").On("h1", "kubeconfig", TestPki.Text("admin.conf"));

    private static AdminKubeconfig OtherCluster { get; } = TestCluster.Other.Admin;

    [Fact]
    public void RunAsync_ConfigurationIsRejected_UndoesAndQuotesTheError()
    {
        var e = _bench
            .On("h1", "state", "absent")
            .On("h1", "init", FakeSessions.Result(78, "", "error: timed out\n[ERROR kubelet]: unknown flag\n"))
            .RunFails();

        Assert.EndsWith("[ERROR kubelet]: unknown flag", e.Message, StringComparison.Ordinal);
        Assert.Equal(["h1 init", "h1 forget undo", "h1 undo", "h1 forget init"], _bench.Changes);
    }

    [Fact]
    public void RunAsync_RejectedInitCannotBeUndone_StillQuotesTheError()
    {
        var e = _bench
            .On("h1", "state", "absent")
            .On("h1", "init", FakeSessions.Result(78, "", "error: timed out\n[ERROR kubelet]: unknown flag\n"))
            .On("h1", "undo", FakeSessions.Result(1, "", "busy\n"))
            .RunFails();

        Assert.EndsWith("[ERROR kubelet]: unknown flag", e.Message, StringComparison.Ordinal);
        Assert.Contains(_bench.Store.LogTexts, t => t.StartsWith("Not everything was undone", StringComparison.Ordinal));
    }

    [Fact]
    public void RunAsync_Absent_RunsInitAndStoresTheKubeconfig()
    {
        var bench = Bench(Samples.OldVersion).On("h1", "state", "absent", "done");

        bench.Run();

        Assert.Equal(["h1 copy-pki", "h1 init"], bench.Changes);
        Assert.Contains("BEGIN RSA PRIVATE KEY", bench.Inputs["copy-pki"], StringComparison.Ordinal);
        Assert.DoesNotContain(bench.Store.LogTexts, t => t.Contains("PRIVATE KEY", StringComparison.Ordinal));
        Assert.Equal(TestPki.Admin, bench.Clusters.Kubeconfigs[Samples.ClusterId]);
    }

    [Fact]
    public void RunAsync_Done_OnlyReadsTheKubeconfig()
    {
        _bench.On("h1", "state", "done").Run();

        Assert.Equal(["h1 state", "h1 api-ready", "h1 kubeconfig"], _bench.Did);
        Assert.Single(_bench.Clusters.Kubeconfigs);
    }

    [Fact]
    public void RunAsync_DoneByAnotherCluster_IsRefusedAndTheStoredKubeconfigStays()
    {
        _bench.Clusters.Kubeconfigs[Samples.ClusterId] = OtherCluster;

        var e = _bench.On("h1", "state", "done").RunFails();

        Assert.Contains("has a different CA than the cluster", e.Message, StringComparison.Ordinal);
        Assert.Equal(OtherCluster, _bench.Clusters.Kubeconfigs[Samples.ClusterId]);
    }

    [Fact]
    public void RunAsync_InitWasRunAgain_StoresItsNewCa()
    {
        _bench.Clusters.Kubeconfigs[Samples.ClusterId] = OtherCluster;

        _bench.On("h1", "state", "partial", "absent", "done").Run();

        Assert.Equal(TestPki.Admin, _bench.Clusters.Kubeconfigs[Samples.ClusterId]);
    }

    [Fact]
    public void RunAsync_Incomplete_UndoesAndRunsItAgain()
    {
        var bench = Bench(Samples.OldVersion).On("h1", "state", "partial", "absent", "done");

        bench.Run();

        Assert.Equal(["h1 forget undo", "h1 undo", "h1 forget init", "h1 copy-pki", "h1 init"], bench.Changes);
    }

    [Fact]
    public void RunAsync_SomethingRemainsAfterUndoing_FailsWithoutInit()
    {
        var e = _bench.On("h1", "state", "partial").RunFails();

        Assert.Equal(["its state is: partial"], e.LastLines);
        Assert.DoesNotContain("h1 init", _bench.Did);
        Assert.Empty(_bench.Clusters.Kubeconfigs);
    }

    [Fact]
    public void RunAsync_InitFails_FailsWithItsOutputInTheLog()
    {
        var e = _bench
            .On("h1", "state", "absent")
            .On("h1", "init", FakeSessions.Result(1, "[init] Using Kubernetes version\n", "error execution phase preflight\n"))
            .RunFails();

        Assert.Equal(1, e.ExitCode);
        Assert.Equal("error execution phase preflight", e.LastLines[^1]);
        Assert.Contains("[init] Using Kubernetes version", _bench.Store.LogTexts);
    }

    [Fact]
    public void RunAsync_PreflightOfKubeadmFails_NamesItsErrors()
    {
        var e = _bench
            .On("h1", "state", "absent")
            .On("h1", "init", FakeSessions.Result(1, "[preflight] Running pre-flight checks\n", FailureReasonTests.KubeadmPreflight))
            .RunFails();

        Assert.EndsWith($"exit code 1 on h1: {FailureReasonTests.KubeadmReason}", e.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void RunAsync_ApiIsNotReadyYet_Waits()
    {
        _bench
            .On("h1", "state", "done")
            .On(
                "h1",
                "api-ready",
                FakeSessions.Result(1, "/readyz returns 500\n", ""),
                FakeSessions.Result(1, "/readyz returns 500\n", ""),
                FakeSessions.Ok("")
            )
            .Run();

        Assert.Equal(3, _bench.Did.Count(d => d == "h1 api-ready"));
    }

    [Fact]
    public void RunAsync_ApiIsNeverReady_FailsAndSaysWhatItReturns()
    {
        var e = _bench.On("h1", "state", "done").On("h1", "api-ready", FakeSessions.Result(1, "/readyz returns 500\n", "")).RunFails();

        Assert.StartsWith("/readyz returns 500. Likely cause: ", Assert.Single(e.LastLines), StringComparison.Ordinal);
        Assert.InRange(_bench.Seconds, 120, 122);
    }

    [Fact]
    public void RunAsync_KubeconfigCannotBeRead_FailsAndStoresNothing()
    {
        _bench
            .On("h1", "state", "done")
            .On("h1", "kubeconfig", FakeSessions.Result(1, "", "cat: /etc/kubernetes/admin.conf: No such file\n"))
            .RunFails();

        Assert.Empty(_bench.Clusters.Kubeconfigs);
    }
}
