using System.Security.Cryptography.X509Certificates;
using System.Text;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Pki;

namespace ClusterPanel.Core.Tests.Steps;

public sealed class JoinWorkerTests
{
    private const string Token = "abcdef.0123456789abcdef";

    private readonly StepBench _bench = Bench(Samples.OldVersion);

    [Fact]
    public void RunAsync_ConfigurationIsRejected_UndoesWithoutASecondTry()
    {
        var e = _bench
            .On("h4", "state", "absent")
            .On("h4", "join", FakeSessions.Result(78, "", "error: timed out\n[ERROR kubelet]: unknown flag\n"))
            .RunFails();

        Assert.EndsWith("[ERROR kubelet]: unknown flag", e.Message, StringComparison.Ordinal);
        Assert.Equal(
            ["h4 join", "h1 remove-node", "h4 forget undo", "h4 undo", "h4 forget join"],
            _bench.Changes.SkipWhile(c => c != "h4 join")
        );
    }

    [Fact]
    public void RunAsync_Absent_Joins()
    {
        _bench.On("h4", "state", "absent", "joined").Run();

        Assert.Equal(["h1 token", "h4 serving-certificate", "h4 join"], _bench.Changes);
        Assert.Equal($"{Token}\n{TestCa.Base64}\n", _bench.Inputs["join"]);
        Assert.DoesNotContain(_bench.Store.LogTexts, t => t.Contains(Token, StringComparison.Ordinal));
    }

    [Fact]
    public void RunAsync_PanelCreatesTheCertificates_KubeletNeedsNoBootstrap()
    {
        _bench.On("h4", "state", "absent", "joined").Run();

        var files = Written(_bench);
        using var client = X509Certificate2.CreateFromPem(files["kubelet-client.crt"]);
        Assert.Equal(
            ["kubelet-client.crt", "kubelet-client.key", "kubelet.conf", "kubelet.crt", "kubelet.key"],
            files.Names.Order(StringComparer.Ordinal)
        );
        Assert.Equal("CN=system:node:h4, O=system:nodes", client.Subject);
        Assert.Contains(Samples.Spec().ControlPlaneEndpoint, files["kubelet.conf"], StringComparison.Ordinal);
    }

    [Fact]
    public void RunAsync_KubeadmCreatesTheCertificates_WritesOnlyTheServingCertificate()
    {
        var bench = Bench(Samples.NewVersion).On("h4", "state", "absent", "joined");

        bench.Run();

        Assert.Equal(["kubelet.crt", "kubelet.key"], Written(bench).Names);
    }

    [Fact]
    public void RunAsync_KubeadmOfAnEarlierPlanRefusesAKubeconfigOfKubelet_WritesNone()
    {
        _bench
            .StoredEarlier(c => c with { Script = c.Script.Replace(KubeadmApi.KubeletKubeconfigExists, "", StringComparison.Ordinal) })
            .On("h4", "state", "absent", "joined")
            .Run();

        Assert.Equal(["kubelet.crt", "kubelet.key"], Written(_bench).Names);
    }

    [Fact]
    public void RunAsync_PlanOfAnEarlierVersion_RunsOnlyItsCommands()
    {
        _bench.Without("serving-certificate").On("h4", "state", "absent", "joined").Run();

        Assert.Equal(["h1 token", "h4 join"], _bench.Changes);
    }

    [Fact]
    public void RunAsync_EarlierPlanDiscoversByToken_GetsTheHashOfTheCa()
    {
        _bench
            .StoredEarlier(c => c with { Script = c.Script.Replace("\"$ca\"", "$ca_hash", StringComparison.Ordinal) })
            .On("h4", "state", "absent", "joined")
            .Run();

        Assert.Equal($"{Token}\n{JoinMaterial.CaHash(TestCa.Pem)}\n", _bench.Inputs["join"]);
    }

    [Fact]
    public void RunAsync_Joined_ChangesNothing()
    {
        _bench.On("h4", "state", "joined").Run();

        Assert.Equal(["h4 state"], _bench.Did);
    }

    [Fact]
    public void RunAsync_JoinIsIncomplete_UndoesAndJoinsAgain()
    {
        _bench.On("h4", "state", "partial", "joined").Run();

        Assert.Equal(
            ["h1 remove-node", "h4 forget undo", "h4 undo", "h4 forget join", "h1 token", "h4 serving-certificate", "h4 join"],
            _bench.Changes
        );
    }

    [Fact]
    public void RunAsync_KubeletDoesNotRunAfterwards_Fails()
    {
        var e = _bench.On("h4", "state", "absent", "partial").RunFails();

        Assert.Equal(["its state is: partial"], e.LastLines);
    }

    [Fact]
    public void RunAsync_JoinFailsOnce_IsUndoneAndRetried()
    {
        _bench
            .On("h4", "state", "absent", "partial", "joined")
            .On("h4", "join", FakeSessions.Result(1, "", "timed out\n"), FakeSessions.Ok(""))
            .Run();

        Assert.Equal(
            [
                "h1 token",
                "h4 serving-certificate",
                "h4 join",
                "h4 forget join",
                "h1 remove-node",
                "h4 forget undo",
                "h4 undo",
                "h4 forget join",
                "h1 token",
                "h4 serving-certificate",
                "h4 join",
            ],
            _bench.Changes
        );
    }

    [Fact]
    public void RunAsync_JoinFailsTwice_FailsWithItsExitCode() =>
        Assert.Equal(3, _bench.On("h4", "state", "absent").On("h4", "join", FakeSessions.Result(3, "", "timed out\n")).RunFails().ExitCode);

    [Fact]
    public void RunAsync_MasterReturnsNoToken_FailsAndHidesNothingInTheLog()
    {
        var e = _bench.On("h4", "state", "absent").On("h1", "token", "e").RunFails();

        Assert.Equal(("h1", "the output has an unexpected format"), (e.HostName, e.LastLines[0]));
        Assert.DoesNotContain(_bench.Store.LogTexts, t => t.Contains(Redactor.Mask, StringComparison.Ordinal));
    }

    [Fact]
    public void RunAsync_CaCannotBeRead_FailsAndSaysSo()
    {
        var e = _bench.On("h4", "state", "absent").On("h1", "ca", FakeSessions.Result(1, "", "cat: No such file\n")).RunFails();

        Assert.Equal("h1", e.HostName);
        Assert.DoesNotContain("h4 join", _bench.Did);
    }

    [Fact]
    public void RunAsync_MasterHasAnotherCaThanTheCluster_DoesNotJoin()
    {
        _bench.Clusters.Kubeconfigs[Samples.ClusterId] = TestPki.Admin;

        var e = _bench.On("h4", "state", "absent").RunFails();

        Assert.Equal("h1", e.HostName);
        Assert.StartsWith("/etc/kubernetes/pki/ca.crt is not the cluster's CA.", e.LastLines[0], StringComparison.Ordinal);
        Assert.Empty(_bench.Changes);
    }

    private static StepBench Bench(string version) =>
        new StepBench("join-worker", "h4", version)
            .On("h1", "api-ready", "")
            .On("h1", "ca", TestCa.Pem)
            .On("h1", "token", Token + "\n")
            .On("h1", "authority", TestPki.Result("ca.crt", "ca.key"));

    private static FileArchive Written(StepBench bench) => FileArchive.Read(Encoding.ASCII.GetBytes(bench.Inputs["serving-certificate"]));
}
