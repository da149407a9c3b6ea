using ClusterPanel.Core.Edits;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.Core.Pki;
using static ClusterPanel.Core.Monitoring.HealthLevel;

namespace ClusterPanel.Core.Tests.Monitoring;

public sealed class CauseTests
{
    private const string Exits = "etcd exits with \"invalid database\".";
    private readonly JudgedCluster _cluster = new();

    [Theory]
    [InlineData(
        "part kernel h4 net.ipv4.ip_forward /etc/sysctl.conf",
        "ip_forward is not 1, so its pods reach no other node. Remove the setting from /etc/sysctl.conf",
        Remedy.Repair
    )]
    [InlineData("part hostname h4 changed h4.novalocal", "has changed to h4.novalocal", Remedy.Repair)]
    [InlineData("part containerd-settings h4 containerd cri", "disables containerd's CRI", Remedy.Repair)]
    [InlineData("part forwarding h4 dropped", "FORWARD chain", Remedy.Repair)]
    [InlineData("part firewall h4 closed ufw", "The firewall ufw is on", Remedy.Repair)]
    [InlineData("part swap h4 on\nunit kubelet.service activating enabled\nexits kubelet no swap", "Swap is on", Remedy.Repair)]
    [InlineData("part node-address h4 gone 10.0.0.14", "no longer has the node's address 10.0.0.14", Remedy.Rebuild)]
    [InlineData("unit kubelet.service activating enabled\nexits kubelet bad file", "kubelet exits with \"bad file\"", Remedy.Rebuild)]
    [InlineData("unit kubelet.service activating enabled\nexits kubelet no space left on device", "no space left", Remedy.Diagnose)]
    public void Judge_HostReportsACause_NamesItWithTheButtonThatHelps(string lines, string cause, Remedy remedy)
    {
        var reading = HostsHealthScript.ParseNode(_cluster.Cluster.Spec, _cluster[4], $"{lines}\n{HostsHealthTests.RightWorker}");
        _cluster.Hosts(h => h with { Drift = [reading.Drift], Exits = reading.Exits });

        var finding = Assert.Single(_cluster.Judge().Findings);

        Assert.Contains(cause, finding.Text.English, StringComparison.Ordinal);
        Assert.Equal((Degraded, remedy), (finding.Level, finding.Remedy));
    }

    [Theory]
    [InlineData("part data-disk h4 missing /data\njoined not", "Mount it, and then repair the node.", Remedy.Diagnose)]
    [InlineData("part data-disk h4 unused /data\njoined not", "lack their data.", Remedy.Repair)]
    public void Judge_DataDirectoryIsNotMounted_OffersARepairOnceItsDiskIsBack(string line, string end, Remedy remedy)
    {
        var spec = _cluster.Cluster.Spec with { DataDirectory = "/data" };
        var reading = HostsHealthScript.ParseNode(spec, _cluster[4], line);
        _cluster.Hosts(h => h with { Drift = [reading.Drift] });

        var finding = Assert.Single(_cluster.Judge().Findings);

        Assert.EndsWith(end, finding.Text.English, StringComparison.Ordinal);
        Assert.Equal(remedy, finding.Remedy);
    }

    [Fact]
    public void Judge_NodeIsNotReady_QuotesItsCondition()
    {
        _cluster.Nodes(_cluster.View.State!.Nodes.Select(n => n.Name == "h4" ? n with { Ready = false, WhyNotReady = "no CNI" } : n));

        Assert.Equal(Remedy.Repair, _cluster.Is(Degraded, "Worker h4 is not Ready. Its condition says \"no CNI\".")!.Remedy);
    }

    [Fact]
    public void Judge_EtcdOfOneMasterExits_OffersARebuild()
    {
        _cluster.Probe(2, ApiServerState.Silent, etcd: false);
        _cluster.Hosts(h =>
            h with
            {
                Exits = [new(_cluster[2], "etcd", "invalid database"), new(_cluster[2], "kube-apiserver", "no etcd")],
            }
        );

        var finding = _cluster.Is(Degraded, $"etcd does not work on master h2. {Exits} One more failure stops the cluster.");

        Assert.Equal(Remedy.Rebuild, finding!.Remedy);
    }

    [Fact]
    public void Judge_EtcdOfTheOnlyMasterExits_OffersTheBackups()
    {
        var cluster = new JudgedCluster(masters: 1);
        cluster.Cluster.Spec = cluster.Cluster.Spec with { Version = Core.Kubernetes.KubernetesVersion.Parse("v1.34.0") };
        cluster.Probe(1, ApiServerState.Silent, etcd: false);
        cluster.Hosts(h => h with { Exits = [new(cluster[1], "etcd", "invalid database")] });

        Assert.Equal(Remedy.Backups, cluster.Is(Down, $"etcd has lost its quorum: it does not work on h1. On h1: {Exits}")!.Remedy);
    }

    [Fact]
    public void Judge_SchedulerExitsAfterAnEdit_CountsOnceItLastsAndNamesTheEdit()
    {
        var edit = new HandEdit("id", "kube-scheduler", "--port", "--port is new.") { Nodes = ["h1"] };
        _cluster.View = _cluster.View with { Edits = new([edit], [], _cluster.Now) };
        _cluster.Hosts(h => h with { Exits = [new(_cluster[1], "kube-scheduler", "unknown flag")] });
        _cluster.Is(Healthy);

        _cluster.Pass(30);

        var text = "Master h1: kube-scheduler exits with \"unknown flag\". Somebody has edited it by hand: --port is new.";
        Assert.Equal(Remedy.RevertEdits, _cluster.Is(Degraded, text)!.Remedy);
    }

    [Theory]
    [InlineData(false, null, Degraded)]
    [InlineData(true, null, Healthy)]
    [InlineData(false, "scheduler:\n  extraArgs:\n  - name: leader-elect\n    value: \"false\"", Healthy)]
    public void Judge_LeaseOfTheScheduler_CountsIfNobodyRenewsIt(bool isRenewed, string? configuration, HealthLevel level)
    {
        _cluster.Cluster.Spec = _cluster.Cluster.Spec with { KubeadmConfiguration = configuration };
        for (var i = 0; i < 3; i++)
        {
            // The leader's clock is far from the panel's.
            var lease = new LeaderLease(DateTimeOffset.UnixEpoch.AddSeconds(isRenewed ? i : 0), TimeSpan.FromSeconds(15), _cluster.Now);
            Work(new(_cluster.Now, new Dictionary<string, LeaderLease> { ["kube-scheduler"] = lease }, [], null));
            _cluster.Pass(30);
        }

        Assert.Equal(level, _cluster.Judge().Level);
    }

    [Theory]
    [InlineData(true, Healthy)]
    [InlineData(false, Degraded)]
    public void Judge_MetricsApiIsUnavailable_CountsOnlyWithANodeForItsPod(bool allRepel, HealthLevel level)
    {
        var work = new ClusterWork(_cluster.Now, new Dictionary<string, LeaderLease>(), [("v1beta1.metrics.k8s.io", "no endpoints")], null);
        Read();

        _cluster.Pass(60);

        Assert.Equal(level, Read());

        HealthLevel Read()
        {
            var state = _cluster.View.State!;
            _cluster.View = _cluster.View with
            {
                State = state with { Nodes = [.. state.Nodes.Select(n => n with { RepelsPods = allRepel })] },
            };
            Work(work with { ReadAt = _cluster.Now });
            _cluster.View = _cluster.View with { Report = _cluster.Judge() };
            return _cluster.View.Report.Level;
        }
    }

    [Fact]
    public void Judge_WebhookAndApiDoNotAnswer_CountAfterAMinute()
    {
        var work = new ClusterWork(_cluster.Now, new Dictionary<string, LeaderLease>(), [("v1.example.org", "gone")], "no webhook");
        Work(work);
        _cluster.Is(Healthy);

        _cluster.Pass(60);
        Work(work with { ReadAt = _cluster.Now });

        Assert.Equal(["admission", "apis"], _cluster.Judge().Findings.Select(f => f.Key));
    }

    [Theory]
    [InlineData(true, Degraded)]
    [InlineData(false, Healthy)]
    public void Judge_NoNameResolves_CountsUnlessTheOwnerHasRemovedTheDns(bool hasDns, HealthLevel level)
    {
        _cluster.Pods(hasDns ? SystemWorkloadKind.Dns : SystemWorkloadKind.KubeProxy, 2, 2);
        _cluster.Reports(4, "part dns h4 silent");
        _cluster.Is(Healthy);

        _cluster.Pass(30);

        Assert.Equal(level, _cluster.Judge().Level);
    }

    [Theory]
    [InlineData("apiserver", -1, 0, "h1: the certificate in /etc/kubernetes/pki/apiserver.crt expired", Remedy.RenewCertificates)]
    [InlineData("ca", -1, 0, "h1: the CA in /etc/kubernetes/pki/ca.crt expired", Remedy.ExtendCas)]
    [InlineData("apiserver", 400, 500, "The clock of h1 shows", null)]
    [InlineData("apiserver", 400, -500, "The clock of h1 shows", null)]
    [InlineData("apiserver", -1, -30, "The clock of h1 shows", null)]
    public void Judge_CertificateIsNotValid_ComesFirstWithTheOnlyButton(
        string name,
        int daysLeft,
        int clockDays,
        string text,
        Remedy? remedy
    )
    {
        var (file, now) = ($"/etc/kubernetes/pki/{name}.crt", _cluster.Now);
        var certificate = new NodeCertificate(_cluster[1].HostId, "h1", file, false, "", "", [], now.AddDays(-365), now.AddDays(daysLeft));
        _cluster.View = _cluster.View with
        {
            Certificates = new([certificate with { ClockOffset = TimeSpan.FromDays(clockDays) }], [], now),
        };
        _cluster.Probe(1, ApiServerState.Silent);

        var findings = _cluster.Judge().Findings;

        Assert.StartsWith(text, findings[0].Text.English, StringComparison.Ordinal);
        Assert.Equal([remedy, null], findings.Select(f => f.Remedy));
    }

    [Theory]
    [InlineData(1, 20, 20, "h1: the certificate in /etc/kubernetes/pki/ca.crt expires", Remedy.ExtendCas)]
    [InlineData(4, 900, 20, "h4 has missed the extension", Remedy.RenewCertificates)]
    [InlineData(4, 900, -1, "h4 has missed the extension", Remedy.RenewCertificates)]
    [InlineData(2, 900, 400, "h2 has missed the extension", Remedy.ExtendCas)]
    public void Judge_CaEndsSoonOrANodeHasAnOlderOne_LeadsToWhatCompletesIt(int host, int daysOfFirst, int days, string text, Remedy remedy)
    {
        _cluster.View = _cluster.View with { Certificates = new([Ca(1, daysOfFirst), Ca(host, days)], [], _cluster.Now) };

        var finding = Assert.Single(_cluster.Judge().Findings);

        Assert.StartsWith(text, finding.Text.English, StringComparison.Ordinal);
        Assert.Equal(remedy, finding.Remedy);

        NodeCertificate Ca(int number, int left) =>
            new(_cluster[number].HostId, "", NodeCertificate.ClusterAuthorityFile, false, "", "", [], default, _cluster.Now.AddDays(left))
            {
                KeyHash = "same",
            };
    }

    private void Work(ClusterWork work) => _cluster.View = _cluster.View with { Work = work.After(_cluster.View.Work) };
}
