using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Pki;
using ClusterPanel.Core.Tests.Shell;

namespace ClusterPanel.Core.Tests.Changes;

/// <summary>The real scripts read folders with the files that kubeadm writes: master h1 and worker h2. No API server responds.</summary>
public sealed class AdoptionServiceTests : IDisposable
{
    private const string ApiServer = "etc/kubernetes/manifests/kube-apiserver.yaml";
    private const string Etcd = "etc/kubernetes/manifests/etcd.yaml";
    private const string KubeletFlags = "var/lib/kubelet/kubeadm-flags.env";

    private static readonly CertificateAndKey Authority = CertificateAuthority.Create("kubernetes", Samples.Now, 10, Samples.Keys);

    private readonly Dictionary<string, Sandbox> _nodes = new() { ["h1"] = new(), ["h2"] = new() };
    private readonly FakeHostStore _hosts = new(Samples.Host(1), Samples.Host(2));
    private readonly FakeClusterStore _clusters = new();
    private readonly FakeSessions _sessions = new();
    private readonly AdoptionService _service;

    public AdoptionServiceTests()
    {
        var (access, time) = (new FakeAccess(), new Microsoft.Extensions.Time.Testing.FakeTimeProvider(Samples.Now));
        var hosts = new HostService(access, _hosts, new FakeCredentialStore(Samples.CredentialId), _sessions, new FakeTryLimits(), time);
        _service = new(access, hosts, _sessions, _clusters, new FakeBackupStore(_clusters), time);
        _sessions.Respond = async (host, command, _) =>
            FakeSessions.Ok(_nodes[host.Name].Globalize((await _nodes[host.Name].RunAsync(command.Script)).Output));
        WriteNode("h1", Authority);
        WriteNode("h2", Authority);
        WriteMaster(_nodes["h1"]);
    }

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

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
        WriteNode("h2", CertificateAuthority.Create("kubernetes", Samples.Now, 10, Samples.Keys));

        var refusal = await Assert.ThrowsAsync<InvalidInputException>(() =>
            _service.ReadAsync([Samples.HostId(1), Samples.HostId(2)], Stop)
        );

        Assert.Equal("Adoption.OtherCluster", refusal.Errors.Single().Message.Code);
        Assert.Equal("h1", Assert.Single((await ReadAsync()).Nodes).HostName);
    }

    [Theory]
    [InlineData(Etcd, "--data-dir", "--x", "EtcdNotStacked")]
    [InlineData(Etcd, "path: ", "path: /data", "OtherPath")]
    [InlineData(ApiServer, "10.96.0.0/12", "10.96.0.0/12,fd00::/108", "NetworksNotIPv4")]
    [InlineData(ApiServer, "=10.0.0.11", "=fd00::1", "AddressNotIPv4")]
    [InlineData(ApiServer, "v1.33.4", "latest", "VersionUnusable")]
    [InlineData(KubeletFlags, "--v=2", "--root-dir=/data/kubelet", "OtherPath")]
    [InlineData(KubeletFlags, "--v=2", "--container-runtime-endpoint=unix:///var/run/crio/crio.sock", "RuntimeUnknown")]
    [InlineData(KubeletFlags, "--v=2", "--network-plugin=cni", "RuntimesDiffer")]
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

    public void Dispose() => _nodes.Values.ToList().ForEach(n => n.Dispose());

    private static void WriteMaster(Sandbox master)
    {
        using var ca = CertificateAuthority.Open(Authority);
        var client = ca.Issue(new("kubernetes-admin", "system:masters", CertificateUsage.Client, []), Samples.Now, 1, Samples.Keys);
        master.Folder.Write(
            "etc/kubernetes/admin.conf",
            KubeconfigText.Of(new("admin.conf", "kubernetes-admin", null, "https://10.0.0.11:6443"), ca.Certificate, client)
        );
        master.Folder.Write(
            ApiServer,
            """
                - --advertise-address=10.0.0.11
                - --client-ca-file=/etc/kubernetes/pki/ca.crt
                - --secure-port=6443
                - --service-cluster-ip-range=10.96.0.0/12
                image: registry.example.org:5000/kube-apiserver:v1.33.4
            """
        );
        master.Folder.Write(Etcd, $"    - --data-dir=/var/lib/etcd\n      path: {master.Localize("/var/lib/etcd")}\n");
        foreach (var key in (string[])["ca", "sa", "front-proxy-ca", "etcd/ca"])
        {
            master.Folder.Write($"etc/kubernetes/pki/{key}.key", "key");
        }

        // As in protobuf, a byte with its length precedes each address. That of the second is a line feed.
        master.Folder.Write("var/lib/etcd/member/snap/db", "\0\nInternalIP\u0012\t10.0.0.12*\0\nInternalIP\u0012\n10.0.0.100*\0");
        master.Folder.Program("kubectl", "exit 1");
        master.Folder.Program("curl", "exit 1");
    }

    private void WriteNode(string name, CertificateAndKey authority)
    {
        var folder = _nodes[name].Folder;
        using var ca = CertificateAuthority.Open(authority);
        var client = ca.Issue(new($"system:node:node-{name}", "system:nodes", CertificateUsage.Client, []), Samples.Now, 1, Samples.Keys);
        folder.Write("etc/kubernetes/kubelet.conf", "");
        folder.Write("etc/kubernetes/pki/ca.crt", ca.Certificate);
        folder.Write("var/lib/kubelet/pki/kubelet-client-current.pem", client.Certificate);
        folder.Write("var/lib/kubelet/config.yaml", "clusterDomain: shop.local\n");
        folder.Write(KubeletFlags, "KUBELET_KUBEADM_ARGS=\"--v=2\"\n");
        folder.Program("systemctl", "[ $1 = cat ] && echo 'Environment=\"KUBELET_CONFIG_ARGS=--config=/var/lib/kubelet/config.yaml\"'");
    }

    private Task<AdoptionReport> ReadAsync() => _service.ReadAsync([Samples.HostId(1)], Stop);
}
