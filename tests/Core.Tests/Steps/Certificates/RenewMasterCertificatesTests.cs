using System.Text;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Pki;
using ClusterPanel.Core.Steps;
using ClusterPanel.Core.Tests.Fakes;
using ClusterPanel.Core.Tests.Pki;

namespace ClusterPanel.Core.Tests.Steps;

public sealed class RenewMasterCertificatesTests
{
    private static readonly string[] Written =
    [
        "renew-admin.conf",
        "renew-apiserver",
        "renew-apiserver-etcd-client",
        "renew-apiserver-kubelet-client",
        "renew-controller-manager.conf",
        "renew-etcd-healthcheck-client",
        "renew-etcd-peer",
        "renew-etcd-server",
        "renew-front-proxy-client",
        "renew-scheduler.conf",
    ];

    private readonly StepBench _bench = new StepBench("renew-certificates", "h1")
        .On("h1", "api-ready", "")
        .On("h1", "members", Etcdctl.Members("h1", "h2", "h3"))
        .On("h1", "files", TestPki.Everything);

    private readonly Dictionary<int, CertificateAndKey> _served = [];

    public RenewMasterCertificatesTests() =>
        _bench.Sessions.OnForward = (_, _, port) =>
            new TlsServer(
                port switch
                {
                    _ when _served.TryGetValue(port, out var other) => other,
                    2379 => Given("etcd-server").Pair("server"),
                    2380 => Given("etcd-peer").Pair("peer"),
                    _ => Given("apiserver").Pair("apiserver"),
                }
            );

    [Fact]
    public void RunAsync_All_WritesThemAndRestartsEtcdFirst()
    {
        _bench.Run();

        Assert.Equal(
            ["backup", .. Written, "restart-etcd", "restart-kube-apiserver", "restart-kube-controller-manager", "restart-kube-scheduler"],
            _bench.Changes.Select(c => c.Replace("h1 ", "", StringComparison.Ordinal))
        );
        Assert.DoesNotContain(_bench.Store.LogTexts, t => t.Contains("PRIVATE KEY", StringComparison.Ordinal));
    }

    [Fact]
    public void RunAsync_PlanOfAnEarlierVersion_WritesAndRestartsWhatItsCommandsContain()
    {
        Renewing("apiserver", "in-memory").StoredEarlier().Run();

        Assert.Equal(
            [
                "h1 backup",
                "h1 renew-apiserver",
                "h1 restart-kube-apiserver",
                "h1 restart-kube-controller-manager",
                "h1 restart-kube-scheduler",
            ],
            _bench.Changes
        );
    }

    [Fact]
    public void RunAsync_All_HaveTheSameContentWithAnotherKey()
    {
        _bench.Run();

        var old = FileArchive.Read(TestPki.Everything.RawOutput);
        foreach (
            var (key, file) in new[]
            {
                ("apiserver", "pki/apiserver"),
                ("apiserver-kubelet-client", "pki/apiserver-kubelet-client"),
                ("etcd-peer", "pki/etcd/peer"),
                ("front-proxy-client", "pki/front-proxy-client"),
            }
        )
        {
            var given = Given(key).Pair(Path.GetFileName(file));
            var (before, after) = (CertificateProfile.Of(old.Pair(file).Certificate), CertificateProfile.Of(given.Certificate));
            Assert.Equal((before.CommonName, before.Organization, before.Usage), (after.CommonName, after.Organization, after.Usage));
            Assert.Equal(before.Names, after.Names);
            Assert.NotEqual(old.Pair(file).Key, given.Key);
        }

        var (was, now) = (old["scheduler.conf"], Given("scheduler.conf")["scheduler.conf"]);
        Assert.NotEqual(was, now);
        Assert.Equal(
            was.Split('\n').Where(l => !l.Contains("client-", StringComparison.Ordinal)),
            now.Split('\n').Where(l => !l.Contains("client-", StringComparison.Ordinal))
        );
    }

    [Fact]
    public void RunAsync_AdminKubeconfig_IsStored()
    {
        Renewing("admin.conf").Run();

        Assert.Equal(AdminKubeconfig.Read(Given("admin.conf")["admin.conf"]), Assert.Single(_bench.Clusters.Kubeconfigs).Value);
    }

    [Fact]
    public void RunAsync_AdminKubeconfigStartsAProgram_IsStoredWithoutIt()
    {
        Renewing("admin.conf")
            .On("h1", "files", With("admin.conf", TestPki.Text("admin.conf") + "    exec:\n      command: /bin/canary\n"))
            .Run();

        Assert.Contains("canary", Given("admin.conf")["admin.conf"], StringComparison.Ordinal);
        Assert.DoesNotContain("canary", Assert.Single(_bench.Clusters.Kubeconfigs).Value.Text("10.0.0.11", 6443), StringComparison.Ordinal);
    }

    [Fact]
    public void RunAsync_MasterHasAnotherCa_IsRefusedBeforeAnythingChanges()
    {
        var known = TestCluster.Other.Admin;
        _bench.Clusters.Kubeconfigs[Samples.ClusterId] = known;

        var e = Renewing("admin.conf").RunFails();

        Assert.Contains("has a different CA than the cluster", e.Message, StringComparison.Ordinal);
        Assert.Empty(_bench.Changes);
        Assert.Equal(known, _bench.Clusters.Kubeconfigs[Samples.ClusterId]);
    }

    [Fact]
    public void RunAsync_OldOneIsStillServed_FailsAndNamesThePort()
    {
        _served[2379] = FileArchive.Read(TestPki.Everything.RawOutput).Pair("pki/etcd/server");

        var e = Renewing("etcd-server").RunFails();

        Assert.Contains(
            "port 2379 still serves the old certificate, which expires on",
            Assert.Single(e.LastLines),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void RunAsync_ServerForbidsForwarding_ReadsServedCertificatesOnTheMaster()
    {
        var old = FileArchive.Read(TestPki.Everything.RawOutput).Pair("pki/etcd/server").Certificate;
        _bench.Sessions.AllowsForwarding = _ => false;

        var e = Renewing("etcd-server").On("h1", "served", old).RunFails();

        Assert.Contains("h1 served", _bench.Did);
        Assert.Contains("still serves the old certificate", Assert.Single(e.LastLines), StringComparison.Ordinal);
    }

    [Fact]
    public void RunAsync_ServerForbidsForwardingAndOpensslIsMissing_SaysSo()
    {
        _bench.Sessions.AllowsForwarding = _ => false;

        var e = Renewing("etcd-server").On("h1", "served", FakeSessions.Result(1, "", "openssl is not installed\n")).RunFails();

        Assert.Equal("openssl is not installed", Assert.Single(e.LastLines));
    }

    [Fact]
    public void RunAsync_AnotherMemberIsUnhealthy_ChangesNothing()
    {
        var e = _bench.On("h1", "members", Etcdctl.Members("h1", "h2!", "h3")).RunFails();

        Assert.Contains("h2 unhealthy", Assert.Single(e.LastLines), StringComparison.Ordinal);
        Assert.Empty(_bench.Changes);
    }

    [Fact]
    public void RunAsync_NothingWorksOnThisMaster_IsRenewed()
    {
        // As after all certificates have expired: no etcd responds until it has new ones.
        Renewing("etcd-server")
            .On(
                "h1",
                "members",
                FakeSessions.Result(1, "", "context deadline exceeded\n"),
                FakeSessions.Result(1, "", "context deadline exceeded\n"),
                FakeSessions.Ok(Etcdctl.Members("h1", "h2", "h3"))
            )
            .Run();

        Assert.Equal("h1 backup", _bench.Changes.First());
    }

    [Fact]
    public void RunAsync_CertificateIsMissing_IsCreatedFromTheTable()
    {
        var without = new FileArchive();
        var old = FileArchive.Read(TestPki.Everything.RawOutput);
        foreach (var name in old.Names.Where(n => n is not ("pki/apiserver.crt" or "scheduler.conf")))
        {
            without[name] = old[name];
        }

        Renewing("apiserver", "scheduler.conf").On("h1", "files", new CommandResult(0, "", "") { RawOutput = without.ToTar() }).Run();

        Assert.Contains("10.103.97.2", CertificateProfile.Of(Given("apiserver")["apiserver.crt"]).Names);
        Assert.Contains("user: system:kube-scheduler", Given("scheduler.conf")["scheduler.conf"], StringComparison.Ordinal);
    }

    // Not all ten, because each gets a new key, which takes a busy server a fifth of a second.
    private StepBench Renewing(params string[] names) => _bench.With(new RenewMasterCertificates(), new CertificateRenewal(names));

    private static CommandResult With(string file, string text)
    {
        var files = FileArchive.Read(TestPki.Everything.RawOutput);
        files[file] = text;
        return new CommandResult(0, "", "") { RawOutput = files.ToTar() };
    }

    private FileArchive Given(string name) => FileArchive.Read(Encoding.UTF8.GetBytes(_bench.Inputs["renew-" + name]));
}
