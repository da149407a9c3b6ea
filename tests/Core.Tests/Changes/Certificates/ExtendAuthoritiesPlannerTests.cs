using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Pki;
using ClusterPanel.Core.Steps;
using ClusterPanel.Core.Tests.Pki;
using ClusterPanel.Core.Tests.Steps;

namespace ClusterPanel.Core.Tests.Changes;

public sealed class ExtendAuthoritiesPlannerTests
{
    private static readonly RenewCertificates Extension = new(Samples.ClusterId, [], []) { ExtendCas = true };

    private readonly ClusterChangeBench _bench = new();

    [Fact]
    public async Task Plan_CasAreValid_GivesAllNodesTheFilesAndRestartsOneMasterAtATime()
    {
        NodesHave(AuthorityExtensionTests.Authorities(_bench.Time.GetUtcNow().AddYears(2)));
        _bench.SwitchOff("h5");

        var plan = await _bench.PlanAsync(Extension);

        var keys = plan.Stages.Select(s => s.Key).Where(k => !k.StartsWith("lists-", StringComparison.Ordinal));
        Assert.Equal(
            "save-backup verify-backup spread-dns extend-cas copy-cas renew-certificates-h1 kubelet-certificate-h1 await-ready-pods-h1 "
                + "renew-certificates-h2 kubelet-certificate-h2 await-ready-pods-h2 renew-certificates-h3 kubelet-certificate-h3 "
                + "await-ready-pods-h3 kubectl publish-ca load-balancer-with-ca kubelet-certificate await-ready-pods "
                + "verify-node verify-cluster confirm-extension",
            string.Join(' ', keys)
        );
        Assert.Equal(1, plan.Stages.Single(s => s.Key == "kubelet-certificate").Wave);
        Assert.DoesNotContain(plan.Stages.Where(s => !s.Optional).SelectMany(s => s.Hosts), h => h.Member.HostName == "h5");
        Assert.Matches("(?s)keep the old CA: h5.*restart all pods", plan.Warning!.English);
    }

    [Theory]
    [InlineData("h1! h2! h3!", true)]
    [InlineData("h1 h2 h3", false)]
    public async Task Plan_CasHaveExpired_RestartsAllAtOnceOnlyWithoutAQuorum(string members, bool atOnce)
    {
        _bench.Etcd = Etcdctl.Members(members.Split(' '));
        NodesHave(AuthorityExtensionTests.Authorities(_bench.Time.GetUtcNow().AddDays(-5)));

        var plan = await _bench.PlanAsync(Extension);

        Assert.Equal(atOnce, plan.Stages.Any(s => s.Step == "restart-with-new-certificates"));
        Assert.Contains(plan.Stages, s => s.Step == "restart-network-pods");
        await Assert.ThrowsAsync<ConflictException>(() => _bench.PlanAsync(Extension with { ExtendCas = false }));
    }

    [Theory]
    [InlineData("")]
    [InlineData("h1 h2! h3!")]
    public async Task Plan_EtcdFailsAlthoughNothingHasExpired_IsRefused(string members)
    {
        _bench.Etcd = members == "" ? "etcdctl: not found" : Etcdctl.Members(members.Split(' '));
        NodesHave(AuthorityExtensionTests.Authorities(_bench.Time.GetUtcNow().AddYears(2)));

        var refusal = await Assert.ThrowsAsync<ConflictException>(() => _bench.PlanAsync(Extension));

        Assert.Contains("etcd", refusal.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Plan_StoppedExtensionHasOnlyChangedTheFiles_RestartsWhatStillHasTheExpiredCa()
    {
        var now = _bench.Time.GetUtcNow();
        _bench.Etcd = Etcdctl.Members("h1!", "h2!", "h3!");
        NodesHave(AuthorityExtensionTests.Authorities(now.AddDays(-5)));
        var stopped = await _bench.StartAsync(Extension, (await _bench.PlanAsync(Extension)).Hash());
        _bench.Store.Set(stopped.Id, DeploymentStatus.Canceled);
        NodesHave(AuthorityExtensionTests.Authorities(now.AddYears(99)));

        var plan = await _bench.PlanAsync(Extension);

        Assert.Contains(plan.Stages, s => s.Step == "restart-with-new-certificates");
        Assert.Contains("have the expired CA", plan.Warning!.English, StringComparison.Ordinal);

        _bench.Store.Set(stopped.Id, DeploymentStatus.Succeeded);
        await Assert.ThrowsAsync<ConflictException>(() => _bench.PlanAsync(Extension));
    }

    [Theory]
    [InlineData("h5")]
    [InlineData("h2")]
    public async Task Plan_OneNodeHasAnExpiredCa_RestartsNoPods(string host)
    {
        var now = _bench.Time.GetUtcNow();
        var pki = AuthorityExtensionTests.Authorities(now.AddDays(-5));
        var expired = pki["ca.crt"];
        pki["ca.crt"] = AuthorityExtension.Update(expired, AuthorityExtension.Sign(pki, now.AddYears(2)));
        NodesHave(pki, odd: (host, expired));

        var plan = await _bench.PlanAsync(Extension);

        Assert.DoesNotContain(plan.Stages, s => s.Step == "restart-network-pods");
    }

    [Fact]
    public async Task Plan_KeyIsNotOnTheMasters_IsRefusedWithTheFile()
    {
        var pki = AuthorityExtensionTests.Authorities(_bench.Time.GetUtcNow().AddYears(2));
        pki["front-proxy-ca.key"] = "";
        NodesHave(pki);

        var refusal = await Assert.ThrowsAsync<ConflictException>(() => _bench.PlanAsync(Extension));

        Assert.StartsWith("h1 lacks /etc/kubernetes/pki/front-proxy-ca.key", refusal.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Plan_MasterIsOffOrOnlySomeAreChosen_IsRefused()
    {
        NodesHave(AuthorityExtensionTests.Authorities(_bench.Time.GetUtcNow().AddYears(2)));
        await Assert.ThrowsAsync<InvalidInputException>(() => _bench.PlanAsync(Extension with { Certificates = ["apiserver"] }));

        _bench.SwitchOff("h2");
        var refusal = await Assert.ThrowsAsync<ConflictException>(() => _bench.PlanAsync(Extension));

        Assert.EndsWith("on all masters. no route", refusal.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Renewal_WorkerHasMissedTheExtension_GivesOnlyThatOneTheCa()
    {
        var now = _bench.Time.GetUtcNow();
        var pki = AuthorityExtensionTests.Authorities(now.AddDays(-5));
        var old = pki["ca.crt"];
        pki["ca.crt"] = AuthorityExtension.Update(old, AuthorityExtension.Sign(pki, now.AddYears(99)));
        NodesHave(pki, odd: ("h5", old));

        var plan = await _bench.PlanAsync(Extension with { ExtendCas = false });

        Assert.Equal(["copy-cas", "load-balancer-with-ca"], plan.Stages.Take(2).Select(s => s.Key));
        Assert.All(plan.Stages.Take(2), stage => Assert.Equal("h5", Assert.Single(stage.Hosts).Member.HostName));
    }

    private void NodesHave(FileArchive pki, (string Host, string Ca) odd = default) =>
        _bench.Sessions.Respond = (host, command, _) =>
        {
            var ca = host.Name == odd.Host ? odd.Ca : pki["ca.crt"];
            var text = command.Script == CertificateScript.Text ? $"file {NodeCertificate.ClusterAuthorityFile}\n{ca}" : _bench.Etcd;
            var result = FakeSessions.Ok(text);
            return Task.FromResult(command.Script == ExtendAuthorities.ReadScript ? result with { RawOutput = pki.ToTar() } : result);
        };
}
