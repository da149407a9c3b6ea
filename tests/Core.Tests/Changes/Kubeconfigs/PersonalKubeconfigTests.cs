using ClusterPanel.Core.Access;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Kubeadm;
using ClusterPanel.Core.Pki;
using ClusterPanel.Core.Tests.Steps;

namespace ClusterPanel.Core.Tests.Changes;

public sealed class PersonalKubeconfigTests
{
    private readonly KubeconfigBench _bench = new(Role.Operator);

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
        Assert.Contains("\"name\":\"view\"", _bench.Api.Bindings[first.Id].Bindings().Single().Json, StringComparison.Ordinal);
        Assert.Equal(4, FileDocument.Read(text)!.Find("contexts")!.Items!.Count);
    }

    [Theory]
    [InlineData("another CA")]
    [InlineData("no key")]
    [InlineData("no API")]
    public async Task Issue_MasterIsUnusable_IsRefusedAndLeavesNothing(string fault)
    {
        var other = CertificateAuthority.Create("kubernetes", Samples.Now, 99, Samples.Keys);
        _bench.Sessions.Respond = (_, _, _) =>
            Task.FromResult(fault == "no key" ? FakeSessions.Ok("") : Authority(other.Certificate, other.Key));
        _bench.Api.Running = fault == "no API" ? null : _bench.Api.Running;

        Assert.Equal("Kubeconfig.NotIssued", (await Assert.ThrowsAsync<ConflictException>(IssueAsync)).Reason.Code);
        Assert.Equal((0, 0), (_bench.Store.All.Count, _bench.Api.Bindings.Count));
    }

    [Fact]
    public async Task Issue_AccountIsBlockedMeanwhile_RevokesItAndGivesNoFile()
    {
        var respond = _bench.Sessions.Respond;
        _bench.Sessions.Respond = (host, command, stop) =>
        {
            _bench.Access.Refuse = true;
            return respond(host, command, stop);
        };

        await Assert.ThrowsAsync<AccessDeniedException>(IssueAsync);

        Assert.NotNull(Assert.Single(_bench.Store.All.Values).RevokedAt);
    }

    [Fact]
    public async Task Revoke_ClusterDoesNotRespond_IsPendingUntilItDoes()
    {
        var ((issued, _), running) = (await IssueAsync(), _bench.Api.Running);

        _bench.Api.Running = null;
        Assert.True(await _bench.Personal.RevokeAsync(_bench.Cluster, issued.Id, Stop) is { RevokedAt: not null, UnboundAt: null });

        _bench.Api.Running = running;
        Assert.NotNull((await _bench.Personal.RevokeAsync(_bench.Cluster, issued.Id, Stop)).UnboundAt);
        Assert.Empty(_bench.Api.Bindings);
    }

    [Fact]
    public async Task Revoke_ThatOfSomebodyElse_NeedsAnAdministrator()
    {
        var (issued, _) = await IssueAsync();
        _bench.Store.All[issued.Id] = issued with { UserId = "another" };

        await Assert.ThrowsAsync<AccessDeniedException>(() => _bench.Personal.RevokeAsync(_bench.Cluster, issued.Id, Stop));
        _bench.Access.Role = Role.Administrator;
        Assert.NotNull((await _bench.Personal.RevokeAsync(_bench.Cluster, issued.Id, Stop)).RevokedAt);
    }

    [Fact]
    public async Task Restore_ValidAndRevokedKubeconfigs_KeepsAndCreatesOnlyTheBindingsOfTheValid()
    {
        var ((valid, _), (revoked, _), bench) = (await IssueAsync(), await IssueAsync(), new StepBench("bind-kubeconfigs", "h1"));
        (bench.Kubeconfigs.All[valid.Id], bench.Kubeconfigs.All[revoked.Id]) = (valid, revoked with { RevokedAt = Samples.Now });

        bench.Run();

        Assert.Equal(
            $"clusterpanel-kubeconfig,clusterpanel-kubeconfig notin ({valid.Id})\n{valid.Bindings().Single().Json}\n",
            bench.Inputs["bind"]
        );
    }

    private static CommandResult Authority(string certificate, string key) =>
        new(0, "", "") { RawOutput = new FileArchive { ["ca.crt"] = certificate, ["ca.key"] = key }.ToTar() };

    private Task<(PersonalKubeconfig, string)> IssueAsync() =>
        _bench.Personal.IssueAsync(_bench.Cluster, new(KubernetesRole.View, 7), Stop);
}
