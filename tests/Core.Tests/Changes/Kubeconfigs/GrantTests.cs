using ClusterPanel.Core.Access;
using ClusterPanel.Core.Pki;
using ClusterPanel.Core.Tests.Steps;

namespace ClusterPanel.Core.Tests.Changes;

public sealed class GrantTests
{
    private readonly KubeconfigBench _bench = new(Role.Administrator);

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("kube-system", "Kubeconfig.NamespaceExempt")]
    [InlineData("storage", "Kubeconfig.NamespaceExempt")]
    [InlineData("with-privileged-pod", "Kubeconfig.NamespaceUnsafe")]
    [InlineData("missing", "Kubeconfig.NamespaceUnknown")]
    [InlineData("../nodes", "Kubeconfig.NamespaceInvalid")]
    public async Task Save_EditInANamespaceThatCannotBeSafe_IsRefusedBeforeAnyIsLabeled(string name, string code)
    {
        _bench.Api.Namespaces["blog"] = new(false, false, []);
        _bench.Api.Namespaces["kube-system"] = new(false, false, []);
        _bench.Api.Namespaces["storage"] = new(false, IsLabeledPrivileged: true, []);
        _bench.Api.Namespaces["with-privileged-pod"] = new(true, false, ["debug: privileged"]);

        var refusal = await Assert.ThrowsAsync<InvalidInputException>(() => SaveAsync(KubernetesRole.Edit, ["blog", name], enforce: true));

        Assert.Equal(("namespaces", code), (refusal.Errors[0].Field, refusal.Errors[0].Message.Code));
        Assert.False(_bench.Api.Namespaces["blog"].RefusesPrivileged);
        Assert.Empty(_bench.GrantStore.All);
    }

    [Fact]
    public async Task Save_EditWithoutBaseline_OffersToSetItAndThenDoes()
    {
        _bench.Api.Namespaces["blog"] = new(false, false, []);

        var offer = await Assert.ThrowsAsync<InvalidInputException>(() => SaveAsync(KubernetesRole.Edit, ["blog"]));
        await SaveAsync(KubernetesRole.Edit, ["shop", "blog", "shop"], enforce: true);

        Assert.Equal("enforceBaseline", offer.Errors[0].Field);
        Assert.True(_bench.Api.Namespaces["blog"].RefusesPrivileged);
        Assert.Equal("namespace blog of cluster blue", Assert.Single(_bench.Audit.Entries).Target);
        Assert.Equal("edit in blog, shop", Assert.Single(_bench.GrantStore.Entries).After);
    }

    [Fact]
    public async Task Save_BeforePodSecurity_AllowsOnlyView()
    {
        _bench.Cluster.Spec = Samples.Spec();
        _bench.Api.Namespaces["blog"] = new(false, false, []);

        var refusal = await Assert.ThrowsAsync<InvalidInputException>(() => SaveAsync(KubernetesRole.Edit, ["blog"], enforce: true));

        Assert.Equal("Kubeconfig.NoPodSecurity", refusal.Errors[0].Message.Code);
        Assert.Equal(KubernetesRole.View, (await SaveAsync(KubernetesRole.View, ["blog"])).Role);
    }

    [Fact]
    public async Task Save_ClusterIsDown_NarrowsButDoesNotWiden()
    {
        await SaveAsync(KubernetesRole.Edit, ["shop"]);
        _bench.Api.Running = null;

        await SaveAsync(KubernetesRole.View, ["shop"]);
        await Assert.ThrowsAsync<ConflictException>(() => SaveAsync(KubernetesRole.Edit, ["shop"]));

        Assert.Equal(KubernetesRole.View, Assert.Single(_bench.GrantStore.All).Role);
    }

    [Fact]
    public async Task Issue_ViewerWithAGrant_GetsRoleBindingsInItsNamespacesOnly()
    {
        await BecomeViewerAsync(KubernetesRole.Edit);

        var (issued, text) = await _bench.Personal.IssueAsync(_bench.Cluster, new(), Stop);

        var (space, json) = Assert.Single(issued.Bindings());
        Assert.Equal(("shop", KubernetesRole.Edit), (space, issued.Role));
        Assert.Contains("\"kind\":\"RoleBinding\"", json, StringComparison.Ordinal);
        Assert.Contains("\n    namespace: 'shop'\n", text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(KubernetesRole.View, KubernetesRole.Edit, "shop")]
    [InlineData(KubernetesRole.Edit, KubernetesRole.ClusterAdmin, null)]
    [InlineData(KubernetesRole.Edit, KubernetesRole.View, "default")]
    public async Task Issue_ViewerAsksForMore_IsRefused(KubernetesRole granted, KubernetesRole asked, string? space)
    {
        await BecomeViewerAsync(granted);
        var request = new KubeconfigRequest(asked, Namespaces: space is null ? null : [space]);

        await Assert.ThrowsAsync<AccessDeniedException>(() => _bench.Personal.IssueAsync(_bench.Cluster, request, Stop));
        Assert.Empty(_bench.Api.Bindings);
    }

    [Fact]
    public async Task Issue_NamespaceHasLostItsBaseline_IsRefused()
    {
        await BecomeViewerAsync(KubernetesRole.Edit);
        _bench.Api.Namespaces["shop"] = new(false, false, []);

        await Assert.ThrowsAsync<InvalidInputException>(() => _bench.Personal.IssueAsync(_bench.Cluster, new(), Stop));
    }

    [Theory]
    [InlineData(Role.Viewer)]
    [InlineData(Role.Operator)]
    public async Task Issue_CallerLosesTheRightMeanwhile_RevokesItAndGivesNoFile(Role role)
    {
        await BecomeViewerAsync(KubernetesRole.Edit);
        _bench.Access.Role = role;
        _bench.Sessions.Respond = (_, _, _) =>
        {
            _bench.GrantStore.All.RemoveAll(_ => role == Role.Viewer);
            _bench.Access.Role = Role.Viewer;
            return Task.FromResult(TestPki.Result("ca.crt", "ca.key"));
        };

        await Assert.ThrowsAsync<AccessDeniedException>(() => _bench.Personal.IssueAsync(_bench.Cluster, new(KubernetesRole.View), Stop));
        Assert.NotNull(Assert.Single(_bench.Store.All.Values).RevokedAt);
    }

    private async Task BecomeViewerAsync(KubernetesRole granted)
    {
        await SaveAsync(granted, ["shop"]);
        _bench.Access.Role = Role.Viewer;
    }

    private Task<NamespaceGrant> SaveAsync(KubernetesRole role, string[] namespaces, bool enforce = false) =>
        _bench.Grants.SaveAsync(_bench.Cluster, "Maria", role, namespaces, enforce, Stop);
}
