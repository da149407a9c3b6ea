using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.Core.Pki;
using ClusterPanel.Core.Steps;
using ClusterPanel.Core.Tests.Changes;
using ClusterPanel.Core.Tests.Steps;

namespace ClusterPanel.Core.Tests.Monitoring;

public sealed class MissingNameTests
{
    private const string ApiServer = "/etc/kubernetes/pki/apiserver.crt";
    private const string Endpoint = "apiserver.cluster.local";
    private const string Extra = "k8s.example.org";

    // What kubeadm makes on h1 without the cluster's configuration.
    private static readonly string Bare = Issue(
        "h1 kubernetes kubernetes.default kubernetes.default.svc kubernetes.default.svc.cluster.local 10.96.0.1 10.0.0.11"
    );

    private readonly JudgedCluster _cluster = new();

    [Theory]
    [InlineData("a.example.org", "*.Example.org", true)]
    [InlineData("a.b.example.org", "*.example.org", false)]
    [InlineData("*.example.org", "*.example.org", true)]
    [InlineData("*.example.org", "a.example.org", false)]
    [InlineData("10.0.0.1", "*.0.0.1", false)]
    [InlineData("fd00:0:0::A", "fd00::a", true)]
    public void Missing_Name_IsMatchedAsByClients(string wanted, string present, bool isValid) =>
        Assert.Equal(isValid, RequiredNames.Missing([wanted], [present]).Count == 0);

    [Theory]
    [InlineData(null, Endpoint + " 10.103.97.2")]
    [InlineData("lb.example.org:8443", "lb.example.org")]
    [InlineData("10.0.0.12:6443", "")]
    [InlineData("127.0.0.1:6443", "")]
    public void Parse_BareCertificateWithItsChainAndAPasswordInItsNames_LacksOnlyTheEndpoint(string? adopted, string missing)
    {
        var spec = Samples.Spec() with { Adopted = adopted is null ? null : new("kubeadm", adopted) };
        var redactor = new Redactor();
        redactor.Add(["kubernetes"]);
        var result = new CommandResult(0, $"file {ApiServer}\n{Bare}{Pki.TestCluster.One.Authority.Certificate}", "")
        {
            Redactor = redactor,
        };

        Assert.Equal([missing, ""], CertificateScript.Parse(spec.Members[0], result, spec).Select(c => string.Join(' ', c.MissingNames)));
    }

    [Theory]
    [InlineData("apiserver", false, Endpoint)]
    [InlineData("apiserver", true, "lb.example.org")]
    [InlineData("etcd-server", false, "127.0.0.1")]
    [InlineData("etcd-peer", false, "10.0.0.11")]
    public void Renew_NamesAreMissing_AddsThemAndKeepsTheOwners(string name, bool isAdopted, string added)
    {
        var spec = isAdopted ? Samples.Spec() with { Adopted = new("kubeadm", "lb.example.org:8443"), VirtualIp = "" } : Samples.Spec();
        var certificate = RenewableCertificate.All.Single(c => c.Name == name);
        var files = FileArchive.Read(TestPki.Everything.RawOutput);
        files[certificate.File + ".crt"] = Issue("*.own.example");

        var renewed = MasterFiles.Renew(certificate, spec, spec.Members[0], files, null, Samples.Now, Samples.Keys)!;

        var names = CertificateProfile.Of(renewed[Path.GetFileName(certificate.Path)]).Names;
        Assert.Empty(RequiredNames.Of(spec, spec.Members[0], certificate.Path).Concat([added, "*.own.example"]).Except(names));
    }

    [Fact]
    public async Task PlanAsync_AllMastersLackNames_WritesTheirFilesBeforeAnythingNeedsTheApi()
    {
        var bench = new ClusterChangeBench { Etcd = $"file {ApiServer}\n{Bare}" };
        bench.Api.Running = null;

        var first = (await bench.PlanAsync(new RenewCertificates(Samples.ClusterId, [], []))).Stages[0];

        Assert.Equal(("renew-certificates", 3), (first.Step, first.Hosts.Count));
        Assert.DoesNotContain(first.Hosts[0].Commands, c => c.Key.StartsWith("restart", StringComparison.Ordinal));
    }

    [Fact]
    public void Judge_NoMasterHasTheEndpoint_ComesBeforeTheUnreadNodes()
    {
        Lack(Endpoint, 1, 2, 3);
        _cluster.View = _cluster.View with { Error = "x509" };
        Judge();
        _cluster.Pass(30);

        var findings = Judge();

        Assert.Equal([HealthLevel.Degraded, HealthLevel.Unknown], findings.Select(f => f.Level));
        Assert.Matches($"^h1: the certificate in {ApiServer} is not valid for {Endpoint}, .* on h2, h3.$", findings[0].Text.English);
    }

    [Theory]
    [InlineData(false, Remedy.RenewCertificates)]
    [InlineData(true, Remedy.RecoverEtcd)]
    public void Judge_Outage_IsExplainedUnlessMastersAreDead(bool areDead, Remedy remedy)
    {
        Lack(Endpoint, 1);
        _cluster.Probe(2, ApiServerState.Silent, etcd: false);
        _cluster.Probe(3, ApiServerState.Silent, etcd: false);
        _cluster.Kill(areDead ? [2, 3] : []);

        var first = Judge()[0];

        Assert.Equal((HealthLevel.Down, remedy), (first.Level, first.Remedy));
    }

    [Theory]
    [InlineData(Endpoint, Remedy.RenewCertificates, Remedy.Diagnose)]
    [InlineData(Extra, Remedy.Diagnose, Remedy.RenewCertificates)]
    public void Judge_NodeIsNotReady_FollowsOnlyFromANameThatNodesUse(string name, Remedy first, Remedy second)
    {
        Lack(name, 3);
        _cluster.Node(4, null);

        Assert.Equal([first, second], Judge().Select(f => f.Remedy));
    }

    [Theory]
    [InlineData(DeploymentStatus.Succeeded)]
    [InlineData(DeploymentStatus.Failed)]
    public void Judge_ChangeRemovesAName_IsNoAlarm(DeploymentStatus end)
    {
        var after = _cluster.Cluster.Spec;
        _cluster.Run(DeploymentKind.ChangeApiServerNames, new RenewMasterCertificates(), 1);
        Lack(Extra, 1);
        _cluster.Is(HealthLevel.Healthy);

        _cluster.End(end);
        _cluster.Pass(60);
        Lack(Extra, 1);
        Spec = end == DeploymentStatus.Succeeded ? after : Spec;

        Assert.DoesNotContain(Judge(), f => f.Level != HealthLevel.Healthy);
    }

    private ClusterSpec Spec
    {
        get => _cluster.Cluster.Spec;
        set => _cluster.Cluster.Spec = value;
    }

    private static string Issue(string names)
    {
        using var authority = CertificateAuthority.Open(Pki.TestCluster.One.Authority);
        return authority.Issue(new("server", null, CertificateUsage.Server, names.Split(' ')), Samples.Now, 99, Samples.Keys).Certificate;
    }

    private void Lack(string name, params int[] hosts)
    {
        var now = _cluster.Now;
        var certificate = new NodeCertificate(Guid.Empty, "", ApiServer, false, "", "", [], now, now.AddYears(99))
        {
            MissingNames = [name],
        };
        Spec = Spec with { ExtraSans = [Extra] };
        _cluster.View = _cluster.View with
        {
            Certificates = new([.. hosts.Select(h => certificate with { HostId = _cluster[h].HostId })], [], now),
        };
    }

    private IReadOnlyList<HealthFinding> Judge()
    {
        _cluster.View = _cluster.View with { Report = _cluster.Judge() };
        return _cluster.View.Report.Findings;
    }
}
