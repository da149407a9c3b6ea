using ClusterPanel.Core.Access;
using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Pki;
using ClusterPanel.Core.Tests.Steps;

namespace ClusterPanel.Core.Tests.Changes;

public sealed class KubeconfigTests
{
    private static readonly string Revoked = AdminGroup.Since(Samples.Now);

    private readonly KubeconfigBench _bench = new(Role.Administrator);
    private readonly Cluster _cluster;

    public KubeconfigTests()
    {
        _cluster = _bench.Cluster;
        _cluster.Spec = _cluster.Spec with { ExtraSans = ["panel.example.org"] };
        _bench.Clusters.Kubeconfigs[_cluster.Id] = AdminKubeconfig.Read(TestPki.AdminText(Revoked));
    }

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    private AdminKubeconfigService Service => _bench.Admin;

    [Fact]
    public async Task KubeconfigAsync_AddressOfTheCertificate_IsItsServer()
    {
        Assert.Contains("server: https://10.0.0.13:6443\n", await Service.DownloadAsync(_cluster, "10.0.0.13", Stop));
        Assert.Equal(["10.0.0.11", "10.0.0.12", "10.0.0.13", "panel.example.org"], KubeconfigServers.Of(_cluster));
    }

    [Theory]
    [InlineData("10.0.0.14")]
    [InlineData("apiserver.cluster.local")]
    [InlineData("")]
    public async Task KubeconfigAsync_OtherAddress_IsRefused(string server)
    {
        var e = await Assert.ThrowsAsync<InvalidInputException>(() => Service.DownloadAsync(_cluster, server, Stop));

        Assert.Equal("server", Assert.Single(e.Errors).Field);
    }

    [Fact]
    public async Task ForgetKubeconfigAsync_ClusterHasANewCa_IsInTheAuditLog()
    {
        await Service.ForgetAsync(_cluster.Id, Stop);

        Assert.Empty(_bench.Clusters.Kubeconfigs);
        Assert.Equal("kubeconfig.forget", Assert.Single(_bench.Audit.Entries).Action);
    }

    [Fact]
    public async Task KubeconfigAsync_BeforeInit_IsAConflict()
    {
        _bench.Clusters.Kubeconfigs.Clear();

        await Assert.ThrowsAsync<ConflictException>(() => Service.DownloadAsync(_cluster, "10.0.0.11", Stop));
    }

    [Fact]
    public async Task DownloadAsync_ThreeMasters_HasAContextForEachAfterTheUsualOne()
    {
        var file = FileDocument.Read(await Service.DownloadAsync(_cluster, "panel.example.org", Stop))!;

        Assert.Equal("kubernetes-admin@kubernetes", file.Find("current-context")!.Value);
        Assert.Equal(
            ["kubernetes panel.example.org", "kubernetes-h1 10.0.0.11", "kubernetes-h2 10.0.0.12", "kubernetes-h3 10.0.0.13"],
            file.Find("clusters")!.Items!.Select(c => $"{c.Find("name")!.Value} {new Uri(c.Find("cluster.server")!.Value!).Host}")
        );
        Assert.Equal(4, file.Find("contexts")!.Items!.Count);
    }

    [Fact]
    public async Task DownloadAsync_Operator_IsRefused()
    {
        _bench.Access.Role = Role.Operator;

        await Assert.ThrowsAsync<AccessDeniedException>(() => Service.DownloadAsync(_cluster, null, Stop));
    }

    // The cluster's version would have a group that can be revoked.
    [Fact]
    public async Task DownloadAsync_CertificateHasSystemMasters_GivesAPersonalOneAndSaysWhy()
    {
        _bench.Clusters.Kubeconfigs[_cluster.Id] = TestPki.Admin;

        var file = await Service.DownloadAsync(_cluster, null, Stop);

        Assert.Null(CertificateProfile.Of(KubeconfigText.ClientCertificate(file)!).Organization);
        Assert.Equal(KubernetesRole.ClusterAdmin, Assert.Single(_bench.Api.Bindings.Values).Role);
        Assert.Equal("Kubeconfig.Irrevocable", (await Service.DescribeAsync(_cluster, Stop)).WhyIrrevocable!.Code);
    }

    [Theory]
    [InlineData(DeploymentStatus.Succeeded, true)]
    [InlineData(DeploymentStatus.Failed, false)]
    public async Task DescribeAsync_AfterARevocation_CountsItOnlyIfItHasSucceeded(DeploymentStatus status, bool counts)
    {
        var revocation = Deployment.Queued(_cluster, DeploymentKind.RevokeAdminKubeconfig, "maria", Samples.Now);
        revocation.Status = status;
        _bench.Deployments.Deployments[revocation.Id] = revocation;
        await Service.DownloadAsync(_cluster, null, Stop);
        await Service.DownloadAsync(_cluster, null, Stop);

        var state = await Service.DescribeAsync(_cluster, Stop);

        Assert.Equal(counts ? Samples.Now : null, state.RevokedAt);
        Assert.Equal("maria", Assert.Single(state.Downloads).User);
    }
}
