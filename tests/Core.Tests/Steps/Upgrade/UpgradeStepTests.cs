using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Tests.Steps;

/// <summary>The steps of an upgrade that surround kubeadm's.</summary>
public sealed class UpgradeStepTests
{
    private const string Nodes = "h1 v1.20.2 True\nh2 v1.20.2 True\nh3 v1.20.2 True\nh4 v1.20.2 True\nh5 v1.20.2 True\n";

    private const string Pods =
        "etcd k8s.gcr.io/etcd:3.4.13-0 k8s.gcr.io/etcd:3.4.13-0 true\n"
        + "kube-apiserver k8s.gcr.io/kube-apiserver:v1.20.2 k8s.gcr.io/kube-apiserver:v1.20.2 true\n"
        + "kube-controller-manager k8s.gcr.io/kube-controller-manager:v1.20.2 k8s.gcr.io/kube-controller-manager:v1.20.2 true\n"
        + "kube-scheduler k8s.gcr.io/kube-scheduler:v1.20.2 k8s.gcr.io/kube-scheduler:v1.20.2 true\n";

    private static readonly string Etcd = Etcdctl.Running(("h1", "3.4.13"), ("h2", "3.4.13"), ("h3", "3.4.13"));

    private readonly StepBench _verified = new StepBench("verify-upgrade", "h1")
        .On("h1", "nodes", Nodes)
        .On("h1", "pods", Pods)
        .On("h1", "etcd", Etcd)
        .On("h1", "exec", "right\n")
        .On("h1", "add-ons", "");

    [Fact]
    public void Verification_EverythingRunsTheNewVersion_Succeeds()
    {
        _verified.Run();

        Assert.Equal(["h1 nodes", "h1 pods", "h1 etcd", "h1 exec", "h1 add-ons"], _verified.Did);
        Assert.Contains("The control plane and 5 nodes run v1.20.2.", _verified.Store.LogTexts);
    }

    [Fact]
    public void Verification_KubeProxyIsOld_FailsWithWhatToDo() =>
        Assert.Contains(
            "proxy:v1.19.9. Choose Upgrade and v1.20.2 again.",
            _verified.On("h1", "add-ons", "proxy:v1.19.9\n").RunFails().Message
        );

    [Fact]
    public void Verification_StoredPlanDoesNotReadAddOns_Succeeds()
    {
        _verified.Without("add-ons").Run();

        Assert.Equal("h1 exec", _verified.Did[^1]);
    }

    [Fact]
    public void Verification_SomethingIsLate_WaitsForIt()
    {
        _verified
            .On("h1", "nodes", FakeSessions.Result(1, "", "connection refused\n"), FakeSessions.Ok(Nodes))
            .On("h1", "pods", Pods.Replace("0 true", "0 false", StringComparison.Ordinal), Pods)
            .On("h1", "etcd", Etcdctl.Running(("h1", "3.4.13"), ("h2", "3.4.9"), ("h3", "3.4.13")), Etcd)
            .On("h1", "exec", "error dialing backend\n", "right\n")
            .Run();

        Assert.Equal(4, _verified.Did.Count(d => d == "h1 nodes"));
        Assert.Equal(2, _verified.Did.Count(d => d == "h1 exec"));
    }

    [Fact]
    public void Verification_PodIsNotReadyForSomeSeconds_AsksKubeletForItsStatusOnce()
    {
        var notReady = Pods.Replace("0 true", "0 false", StringComparison.Ordinal);

        _verified.On("h1", "pods", notReady, notReady, notReady, Pods).Run();

        Assert.Equal(["h1 refresh"], _verified.Changes);
    }

    [Theory]
    [InlineData("nodes", "h4 v1.20.2 True", "h4 v1.20.1 True", "not ready in the new version: h4")]
    [InlineData("nodes", "h5 v1.20.2 True\n", "", "not ready in the new version: h5")]
    [InlineData(
        "pods",
        "kube-scheduler:v1.20.2 true",
        "kube-scheduler:v1.20.1 true",
        "kube-scheduler has k8s.gcr.io/kube-scheduler:v1.20.2 in its manifest, and k8s.gcr.io/kube-scheduler:v1.20.1 in its pod"
    )]
    [InlineData("etcd", "\"health\":true", "\"health\":false", "h1 is unhealthy")]
    public void Verification_SomethingStaysOld_FailsAndNamesIt(string key, string right, string wrong, string why)
    {
        var answer = key switch
        {
            "nodes" => Nodes,
            "pods" => Pods,
            _ => Etcd,
        };

        var e = _verified.On("h1", key, answer.Replace(right, wrong, StringComparison.Ordinal)).Takes("h1", key, 2).RunFails();

        Assert.Contains(why, e.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Configuration_LacksASetting_IsWrittenAndVerified()
    {
        var bench = new StepBench("configure-upgrade", "h1")
            .On("h1", "socket", "missing\n", "missing\n", "\n")
            .On("h1", "api-ready", "")
            .On("h1", "configuration", "kubeadm's configuration lacks a setting\n", "right\n");

        bench.Run();

        Assert.Equal(["h1 write-configuration", "h1 annotate-socket"], bench.Changes);
    }

    [Fact]
    public void Snapshot_EtcdIsHealthy_IsSaved()
    {
        var bench = new StepBench("upgrade-snapshot", "h1").On("h1", "members", Etcdctl.Members("h1", "h2", "h3"));

        bench.Run();

        Assert.Equal(["h1 snapshot"], bench.Changes);
    }

    [Fact]
    public void Certificates_ValidAsChosen_AreKept()
    {
        var bench = new StepBench("keep-certificate-validity", "h1").On("h1", "current", Certificates(TestPki.Text("pki/apiserver.crt")));

        bench.Run();

        Assert.Empty(bench.Changes);
    }

    // As kubeadm creates it again for Kubernetes 1.29.
    [Fact]
    public void Certificates_OneIsValidForAYear_IsRenewed()
    {
        var bench = new StepBench("keep-certificate-validity", "h1")
            .On("h1", "current", Certificates(ForAYear()))
            .On("h1", "files", TestPki.Everything);

        bench.Run();

        Assert.Equal(["h1 backup", "h1 renew-admin.conf"], bench.Changes);
        Assert.Contains("Valid for less time than the cluster's other certificates: admin.conf. Renewing them.", bench.Store.LogTexts);
    }

    [Fact]
    public void HostChecks_AllPass_Succeeds()
    {
        var bench = new StepBench("upgrade-check-host", "h4")
            .On("h4", "facts", Upgrades.HostChecksTests.Facts)
            .On("h4", "kubelet-flags", "runtime ours\n")
            .On("h4", "certificates", "")
            .On("h4", "used-disk", "");

        bench.Run();

        Assert.Contains("All 5 upgrade checks passed.", bench.Store.LogTexts);
    }

    // The panel waits for disk space, as in all other stages. Other checks need a user.
    [Theory]
    [InlineData("runtime containerd", FailureKind.Busy)]
    [InlineData("no-runtime", FailureKind.Configuration)]
    public void HostChecks_DiskIsFull_StopsTheUpgradeBeforeItsFirstChange(string runtime, FailureKind kind)
    {
        var facts = Upgrades.HostChecksTests.Facts.Replace("runtime containerd", runtime, StringComparison.Ordinal);
        var e = new StepBench("upgrade-check-host", "h4")
            .On("h4", "facts", facts.Replace("60000000", "60000", StringComparison.Ordinal))
            .On("h4", "kubelet-flags", "runtime ours\n")
            .On("h4", "certificates", "")
            .On("h4", "used-disk", "")
            .RunFails();

        Assert.Equal(kind, e.Kind);
        Assert.Contains("Disk: 58 MiB free. Free disk space at /var/lib/clusterpanel.", e.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void ClusterChecks_WorkerIsDown_IsOnlyAWarning()
    {
        var bench = new StepBench("upgrade-check-cluster", "h1")
            .Without("restored")
            .Without("pod-network")
            .Without("corefile")
            .On("h1", "nodes", Nodes.Replace("h5 v1.20.2 True", "h5 v1.20.2 Unknown", StringComparison.Ordinal))
            .On("h1", "etcd", Etcd)
            .On("h1", "configuration", "apiVersion: kubeadm.k8s.io/v1beta2\nkind: ClusterConfiguration\n\n---\n\n---\n")
            .On("h1", "pods", "");

        var e = bench.RunFails();

        // Something else stops it: the sample package lacks images.
        Assert.Contains("Package: ", e.Message, StringComparison.Ordinal);
        Assert.DoesNotContain("Nodes: ", e.Message, StringComparison.Ordinal);
        Assert.Contains(bench.Store.LogTexts, t => t.StartsWith("Nodes: 4 of 5 Ready.", StringComparison.Ordinal));
    }

    private static string Certificates(string admin) =>
        $"file /etc/kubernetes/pki/ca.crt\n{TestPki.Text("pki/ca.crt")}\n"
        + $"file /etc/kubernetes/pki/apiserver.crt\n{TestPki.Text("pki/apiserver.crt")}\nfile /etc/kubernetes/admin.conf\n{admin}\n";

    private static string ForAYear()
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest("CN=kubernetes-admin", key, HashAlgorithmName.SHA256);
        using var certificate = request.CreateSelfSigned(Samples.Now, Samples.Now.AddYears(1));
        return certificate.ExportCertificatePem();
    }
}
