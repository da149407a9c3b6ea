using ClusterPanel.Core.Access;
using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.Core.Pki;
using ClusterPanel.Core.Tests.Steps;

namespace ClusterPanel.Core.Tests.Changes;

public sealed class PersonalKubeconfigTests
{
    private readonly Cluster _cluster = Samples.Cluster();
    private readonly FakeAccess _access = new(Role.Operator, "maria");
    private readonly FakeKubeconfigStore _store = new();
    private readonly FakeClusterApi _api = new();
    private readonly FakeSessions _sessions = new();
    private readonly PersonalKubeconfigService _service;

    public PersonalKubeconfigTests()
    {
        var clusters = new FakeClusterStore { Clusters = { _cluster }, Kubeconfigs = { [_cluster.Id] = TestPki.Admin } };
        var reader = new MemberReader(new FakeHostStore([Samples.Host(1)]), _sessions);
        _sessions.Respond = (_, _, _) => Task.FromResult(Authority(TestPki.Text("pki/ca.crt"), TestPki.Text("pki/ca.key")));
        _service = new(_access, _store, clusters, _api, new(_store, clusters, _api), reader, Samples.Keys, TimeProvider.System);
    }

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Issue_Twice_EachHasNoGroupButASubjectAndABindingOfItsOwn()
    {
        var ((first, text), (second, _)) = (await IssueAsync(), await IssueAsync());

        var certificate = KubeconfigText.ClientCertificate(text)!;
        Assert.Equal(
            (first.Subject, null),
            (CertificateProfile.Of(certificate).CommonName, CertificateProfile.Of(certificate).Organization)
        );
        Assert.Equal(
            first.CreatedAt.AddDays(7).UtcDateTime,
            CertificateBundle.Read(certificate)[0].NotAfter.ToUniversalTime(),
            TimeSpan.FromSeconds(1)
        );
        Assert.StartsWith("clusterpanel:maria:", first.Subject, StringComparison.Ordinal);
        Assert.NotEqual(first.Subject, second.Subject);
        Assert.Contains("\"name\":\"view\"", _api.Bindings[first.Id].Binding(), StringComparison.Ordinal);
        Assert.Equal(4, FileDocument.Read(text)!.Find("contexts")!.Items!.Count);
    }

    [Theory]
    [InlineData("another CA")]
    [InlineData("no key")]
    [InlineData("no API")]
    public async Task Issue_MasterIsUnusable_IsRefusedAndLeavesNothing(string fault)
    {
        var other = CertificateAuthority.Create("kubernetes", Samples.Now, 99, Samples.Keys);
        _sessions.Respond = (_, _, _) => Task.FromResult(fault == "no key" ? FakeSessions.Ok("") : Authority(other.Certificate, other.Key));
        _api.Running = fault == "no API" ? null : _api.Running;

        Assert.Equal("Kubeconfig.NotIssued", (await Assert.ThrowsAsync<ConflictException>(IssueAsync)).Reason.Code);
        Assert.Equal((0, 0), (_store.All.Count, _api.Bindings.Count));
    }

    [Fact]
    public async Task Issue_AccountIsBlockedMeanwhile_RevokesItAndGivesNoFile()
    {
        var respond = _sessions.Respond;
        _sessions.Respond = (host, command, stop) =>
        {
            _access.Refuse = true;
            return respond(host, command, stop);
        };

        await Assert.ThrowsAsync<AccessDeniedException>(IssueAsync);

        Assert.NotNull(Assert.Single(_store.All.Values).RevokedAt);
    }

    [Fact]
    public async Task Revoke_ClusterDoesNotRespond_IsPendingUntilItDoes()
    {
        var ((issued, _), running) = (await IssueAsync(), _api.Running);

        _api.Running = null;
        Assert.True(await _service.RevokeAsync(_cluster, issued.Id, Stop) is { RevokedAt: not null, UnboundAt: null });

        _api.Running = running;
        Assert.NotNull((await _service.RevokeAsync(_cluster, issued.Id, Stop)).UnboundAt);
        Assert.Empty(_api.Bindings);
    }

    [Fact]
    public async Task Revoke_ThatOfSomebodyElse_NeedsAnAdministrator()
    {
        var (issued, _) = await IssueAsync();
        _store.All[issued.Id] = issued with { UserId = "another" };

        await Assert.ThrowsAsync<AccessDeniedException>(() => _service.RevokeAsync(_cluster, issued.Id, Stop));
        _access.Role = Role.Administrator;
        Assert.NotNull((await _service.RevokeAsync(_cluster, issued.Id, Stop)).RevokedAt);
    }

    [Fact]
    public async Task Restore_ValidAndRevokedKubeconfigs_KeepsAndCreatesOnlyTheBindingsOfTheValid()
    {
        var ((valid, _), (revoked, _), bench) = (await IssueAsync(), await IssueAsync(), new StepBench("bind-kubeconfigs", "h1"));
        (bench.Kubeconfigs.All[valid.Id], bench.Kubeconfigs.All[revoked.Id]) = (valid, revoked with { RevokedAt = Samples.Now });

        bench.Run();

        Assert.Equal($"clusterpanel-kubeconfig,clusterpanel-kubeconfig notin ({valid.Id})\n{valid.Binding()}\n", bench.Inputs["bind"]);
    }

    private static CommandResult Authority(string certificate, string key) =>
        new(0, "", "") { RawOutput = new FileArchive { ["ca.crt"] = certificate, ["ca.key"] = key }.ToTar() };

    private Task<(PersonalKubeconfig, string)> IssueAsync() => _service.IssueAsync(_cluster, KubernetesRole.View, 7, null, Stop);
}
