using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Pki;

namespace ClusterPanel.Core.Tests.Changes;

public sealed class AdoptionServiceTests : IDisposable
{
    private readonly KubeadmNodes _nodes = new();
    private readonly FakeHostStore _hosts = new(Samples.Host(1), Samples.Host(2));
    private readonly FakeClusterStore _clusters = new();
    private readonly FakeSessions _sessions = new();
    private readonly FakeBackupStore _backups = new();
    private readonly AdoptionService _service;

    public AdoptionServiceTests()
    {
        var (access, time) = (new FakeAccess(), new Microsoft.Extensions.Time.Testing.FakeTimeProvider(Samples.Now));
        var hosts = new HostService(access, _hosts, new FakeCredentialStore(Samples.CredentialId), _sessions, new FakeTryLimits(), time);
        _service = new(access, hosts, _hosts, new(_hosts, _sessions), _clusters, _backups, time);
        _nodes.Serve(_sessions);
    }

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Adopt_PanelHasItsDataInTheFolderOfNodes_IsRefused()
    {
        _nodes["h1"].Folder.Write("var/lib/clusterpanel/clusterpanel.db", "");

        Assert.Equal("Adoption.PanelDataInTheWay", Assert.Single((await ReadAsync()).Obstacles).Code);
        await Assert.ThrowsAsync<ConflictException>(() => _service.AdoptAsync("old", [Samples.HostId(1)], Stop));
    }

    [Fact]
    public async Task Adopt_WithoutApi_FindsTheWorkerInEtcdsFileAndTakesItsNameFromItsCertificate()
    {
        var cluster = await _service.AdoptAsync("old", [Samples.HostId(1)], Stop);

        var spec = cluster.Spec;
        Assert.Equal(["node-h1 10.0.0.11", "node-h2 10.0.0.12"], spec.Members.Select(m => $"{m.NodeName} {m.Address}"));
        Assert.Equal(new AdoptedCluster("kubeadm", "10.0.0.11:6443"), spec.Adopted);
        Assert.Equal(
            ("v1.33.4", "10.96.0.0/12", "", "shop.local"),
            ($"{spec.Version}", spec.ServiceSubnet, spec.PodSubnet, spec.DnsDomain)
        );
        Assert.NotNull(await _clusters.OpenKubeconfigAsync(cluster.Id, Stop));
    }

    [Fact]
    public async Task Adopt_WithTheDefaults_AnnouncesDailyBackupsAndHasTheFirstDue()
    {
        Assert.Contains((await ReadAsync()).Facts, f => f.Text.English.Contains("daily", StringComparison.Ordinal));

        var schedule = _backups.Schedules[(await _service.AdoptAsync("old", [Samples.HostId(1)], Stop)).Id];

        Assert.Equal((Core.Backups.BackupSchedule.Daily, Samples.Now), (schedule.Cron, schedule.DueAt));
    }

    [Fact]
    public async Task Read_AddressInEtcdsFileHasNoHost_IsMissingButNoObstacle()
    {
        var report = await ReadAsync();

        Assert.Equal(["10.0.0.100"], report.Missing);
        Assert.Empty(report.Obstacles);
        Assert.Empty(_clusters.Clusters);
    }

    [Fact]
    public async Task Read_ApiResponds_IgnoresEtcdsFileAndNeedsEveryMaster()
    {
        _nodes["h1"].Folder.Program("kubectl", "echo 10.0.0.11 10.0.0.13");

        var report = await ReadAsync();

        Assert.Equal(["10.0.0.13"], report.Missing);
        Assert.Equal("Adoption.MastersMissing", Assert.Single(report.Obstacles).Code);
    }

    [Fact]
    public async Task Read_HostOfAnotherCluster_IsLeftOutOrRefusedIfNamed()
    {
        _nodes.WriteNode("h2", CertificateAuthority.Create("kubernetes", Samples.Now, 10, Samples.Keys));

        var refusal = await Assert.ThrowsAsync<InvalidInputException>(() =>
            _service.ReadAsync([Samples.HostId(1), Samples.HostId(2)], Stop)
        );

        Assert.Equal("Adoption.OtherCluster", refusal.Errors.Single().Message.Code);
        Assert.Equal("h1", Assert.Single((await ReadAsync()).Nodes).HostName);
    }

    [Theory]
    [InlineData(KubeadmNodes.Etcd, "--data-dir", "--x", "EtcdNotStacked")]
    [InlineData(KubeadmNodes.Etcd, "path: ", "path: /data", "OtherPath")]
    [InlineData(KubeadmNodes.ApiServer, "10.96.0.0/12", "10.96.0.0/12,fd00::/108", "NetworksNotIPv4")]
    [InlineData(KubeadmNodes.ApiServer, "=10.0.0.11", "=fd00::1", "AddressNotIPv4")]
    [InlineData(KubeadmNodes.ApiServer, "v1.33.4", "latest", "VersionUnusable")]
    [InlineData(KubeadmNodes.KubeletFlags, "--v=2", "--root-dir=/data/kubelet", "OtherPath")]
    [InlineData(KubeadmNodes.KubeletFlags, "--v=2", "--container-runtime-endpoint=unix:///var/run/crio/crio.sock", "RuntimeUnknown")]
    [InlineData(KubeadmNodes.KubeletFlags, "--v=2", "--network-plugin=cni", "RuntimesDiffer")]
    [InlineData("etc/kubernetes/pki/ca.key", "key", "", "Lacks")]
    [InlineData("etc/kubernetes/admin.conf", "client-key-data", "client-key", "KubeconfigUnusable")]
    [InlineData("var/lib/kubelet/config.yaml", "shop.local", "a;reboot", "DomainUnusable")]
    public async Task Adopt_OtherLayout_IsReportedAndRefused(string file, string before, string after, string obstacle)
    {
        var folder = _nodes["h1"].Folder;
        folder.Write(file, folder.Read(file).Replace(before, after, StringComparison.Ordinal));

        Assert.Equal($"Adoption.{obstacle}", Assert.Single((await ReadAsync()).Obstacles).Code);
        await Assert.ThrowsAsync<ConflictException>(() => _service.AdoptAsync("old", [Samples.HostId(1)], Stop));
        Assert.Empty(_clusters.Clusters);
    }

    [Theory]
    [InlineData("", "", "TakeOver.PodCidrMissing")]
    [InlineData("10.244.0.0/16", "", "TakeOver.PodCidrOnlyInFlag")]
    [InlineData("10.244.0.0/16", "10.244.0.0/16", null)]
    public async Task Read_PodCidr_StandsBeforeATakeOverUnlessKubeadmKnowsIt(string flag, string ofKubeadm, string? code)
    {
        _nodes["h1"].Folder.Write("etc/kubernetes/manifests/kube-controller-manager.yaml", $"    - --cluster-cidr={flag}\n");
        _nodes["h1"].Folder.Program("kubectl", $"case $* in *configmap*) echo 'networking: {{podSubnet: \"{ofKubeadm}\"}}' ;; esac");

        var needs = (await ReadAsync()).BeforeTakeOver;

        Assert.Equal(code, needs.SingleOrDefault(n => n.English.Contains("Pod CIDR", StringComparison.Ordinal))?.Code);
    }

    [Fact]
    public async Task Read_MasterWithoutTar_IsOnlyARisk()
    {
        var respond = _sessions.Respond;
        _sessions.Respond = async (host, command, stop) =>
        {
            var output = (await respond(host, command, stop)).Output;
            return FakeSessions.Ok(output.Replace("\nport ", "\nlacks tar\nport ", StringComparison.Ordinal));
        };

        var report = await ReadAsync();

        Assert.Empty(report.Obstacles);
        Assert.Contains(report.Risks, r => r.English.StartsWith("tar is missing", StringComparison.Ordinal));
    }

    [Fact]
    public async Task Read_OnlyAWorkerIsNamed_AsksForAMaster()
    {
        var refusal = await Assert.ThrowsAsync<InvalidInputException>(() => _service.ReadAsync([Samples.HostId(2)], Stop));

        Assert.Equal(("hosts", "Adoption.NoMaster"), (refusal.Errors.Single().Field, refusal.Errors.Single().Message.Code));
    }

    [Fact]
    public async Task AddHosts_OneHasNoSshServer_KeepsOnlyTheOther()
    {
        _sessions.OnReadKey = (address, _) =>
            address == "10.0.0.100" ? throw new HostUnreachableException(address, "no route") : new("ssh-ed25519", "SHA256:shown");

        var added = await _service.AddHostsAsync(Samples.HostId(1), ["10.0.0.12", "10.0.0.100", "10.0.0.101:2222"], Stop);

        Assert.Equal(("10.0.0.101:2222", null), (Assert.Single(added).Endpoint, added[0].TrustedKey));
        Assert.Equal(3, _hosts.Hosts.Count);
    }

    public void Dispose() => _nodes.Dispose();

    private Task<AdoptionReport> ReadAsync() => _service.ReadAsync([Samples.HostId(1)], Stop);
}
