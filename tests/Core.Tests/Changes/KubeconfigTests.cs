using ClusterPanel.Core.Access;
using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Tests.Steps;

namespace ClusterPanel.Core.Tests.Changes;

public sealed class KubeconfigTests
{
    private readonly Cluster _cluster = new()
    {
        Id = Samples.ClusterId,
        Name = "blue",
        Spec = Samples.Spec() with { ExtraSans = ["panel.example.org"] },
    };
    private readonly FakeClusterStore _store = new();
    private readonly FakeAudit _audit = new();

    private AdminKubeconfigService Service => new(new FakeAccess(), _store, _audit, new(Role.Operator));

    [Fact]
    public async Task KubeconfigAsync_AddressOfTheCertificate_IsItsServer()
    {
        _store.Kubeconfigs[_cluster.Id] = TestPki.Admin;

        Assert.Contains(
            "server: https://10.0.0.13:6443\n",
            await Service.DownloadAsync(_cluster, "10.0.0.13", TestContext.Current.CancellationToken)
        );
        Assert.Equal(["10.0.0.11", "10.0.0.12", "10.0.0.13", "panel.example.org"], KubeconfigServers.Of(_cluster));
    }

    [Theory]
    [InlineData("10.0.0.14")]
    [InlineData("apiserver.cluster.local")]
    [InlineData("")]
    public async Task KubeconfigAsync_OtherAddress_IsRefused(string server)
    {
        _store.Kubeconfigs[_cluster.Id] = TestPki.Admin;

        var e = await Assert.ThrowsAsync<InvalidInputException>(() =>
            Service.DownloadAsync(_cluster, server, TestContext.Current.CancellationToken)
        );

        Assert.Equal("server", Assert.Single(e.Errors).Field);
    }

    [Fact]
    public async Task ForgetKubeconfigAsync_ClusterHasANewCa_IsInTheAuditLog()
    {
        _store.Clusters.Add(_cluster);
        _store.Kubeconfigs[_cluster.Id] = TestPki.Admin;
        _cluster.Status = ClusterStatus.Ready;

        await Service.ForgetAsync(_cluster.Id, TestContext.Current.CancellationToken);

        Assert.Empty(_store.Kubeconfigs);
        Assert.Equal("kubeconfig.forget", Assert.Single(_audit.Entries).Action);
    }

    [Fact]
    public async Task KubeconfigAsync_BeforeInit_IsAConflict() =>
        await Assert.ThrowsAsync<ConflictException>(() =>
            Service.DownloadAsync(_cluster, "10.0.0.11", TestContext.Current.CancellationToken)
        );

    [Fact]
    public async Task DownloadAsync_ThreeMasters_HasAContextForEachAfterTheUsualOne()
    {
        _store.Kubeconfigs[_cluster.Id] = TestPki.Admin;

        var file = FileDocument.Read(await Service.DownloadAsync(_cluster, "panel.example.org", TestContext.Current.CancellationToken))!;

        Assert.Equal("kubernetes-admin@kubernetes", file.Find("current-context")!.Value);
        Assert.Equal(
            ["kubernetes panel.example.org", "kubernetes-h1 10.0.0.11", "kubernetes-h2 10.0.0.12", "kubernetes-h3 10.0.0.13"],
            file.Find("clusters")!.Items!.Select(c => $"{c.Find("name")!.Value} {new Uri(c.Find("cluster.server")!.Value!).Host}")
        );
        Assert.Equal(4, file.Find("contexts")!.Items!.Count);
    }

    [Theory]
    [InlineData(Role.Operator, true)]
    [InlineData(Role.Administrator, false)]
    public async Task DownloadAsync_ReservedForAdministrators_IsRefusedToOperators(Role role, bool isRefused)
    {
        _store.Kubeconfigs[_cluster.Id] = TestPki.Admin;
        var service = new AdminKubeconfigService(new FakeAccess(role), _store, _audit, new(Role.Administrator));

        var error = await Record.ExceptionAsync(() => service.DownloadAsync(_cluster, null, TestContext.Current.CancellationToken));

        Assert.Equal(isRefused, error is AccessDeniedException);
    }
}
