using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Pki;
using ClusterPanel.Core.Plans;
using ClusterPanel.Core.Steps;

namespace ClusterPanel.Core.Tests.Changes;

public sealed class RenewCertificatesPlannerTests
{
    private readonly ClusterChangeBench _bench = new();

    [Fact]
    public async Task PreviewAsync_RenewAll_NeedsNoApiAndHandlesOneMasterAtATime()
    {
        _bench.Api.Running = null;

        var plan = await _bench.PlanAsync(new RenewCertificates(Samples.ClusterId, [], []));

        Assert.Equal(
            [
                "lists-without-h1",
                "renew-certificates-h1",
                "lists-without-h2",
                "renew-certificates-h2",
                "lists-without-h3",
                "renew-certificates-h3",
                "lists-with-all",
                "kubectl",
                "kubelet-certificate-masters",
                "await-ready-pods-masters",
                "kubelet-certificate",
                "await-ready-pods",
                "verify-node",
                "verify-cluster",
            ],
            plan.Stages.Select(s => s.Key)
        );
        Assert.All(plan.Stages.Where(s => s.Step == "load-balancer"), s => Assert.Equal((true, 2), (s.Optional, s.Hosts.Count)));
        Assert.DoesNotContain(
            "10.0.0.11",
            plan.Stages[0].Hosts[0].Commands.Single(c => c.Key == "install").Script,
            StringComparison.Ordinal
        );
        Assert.Contains(
            "10.0.0.11 10.0.0.12 10.0.0.13",
            plan.Stages[6].Hosts[0].Commands.Single(c => c.Key == "install").Script,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task PreviewAsync_RenewalWithoutEffectOnClients_LeavesTheLoadBalancersAlone()
    {
        var plan = await _bench.PlanAsync(new RenewCertificates(Samples.ClusterId, ["scheduler.conf"], []));

        Assert.Equal(["renew-certificates", "verify-cluster"], plan.Stages.Select(s => s.Key));
        Assert.Equal((1, 3), (plan.Stages[0].Width, plan.Stages[0].Hosts.Count));
    }

    [Fact]
    public async Task PreviewAsync_KubeletOfAWorker_ChangesNothingElse()
    {
        var plan = await _bench.PlanAsync(new RenewCertificates(Samples.ClusterId, ["kubelet"], [Samples.HostId(4)]));

        Assert.Equal(["kubelet-certificate", "await-ready-pods", "verify-node", "verify-cluster"], plan.Stages.Select(s => s.Key));
        Assert.Equal("h4", Assert.Single(plan.Stages[0].Hosts).Member.HostName);
    }

    [Fact]
    public void Plan_ThirtyWorkers_RestartsThreeKubeletsAtATimeAndOneOfTheMasters()
    {
        var input = Samples.Input(workers: 30);

        var stages = RenewCertificatesPlan.Build(input, ["kubelet"], input.Spec.Members).Stages;

        Assert.Equal([1, 3], stages.Where(s => s.Step == "kubelet-certificate").Select(s => s.Wave));
        Assert.Equal([true, true], stages.Where(s => s.Step == "await-ready-pods").Select(s => s.WithPrevious));
    }

    [Fact]
    public async Task PreviewAsync_NodeIsOff_RenewsAllOthersBeforeIt()
    {
        _bench.SwitchOff("h2");

        var plan = await _bench.PlanAsync(new RenewCertificates(Samples.ClusterId, ["kubelet"], []));

        Assert.Equal(["h1 h3 in a wave", "h4 h5 in a wave", "h2"], KubeletRestarts(plan));
    }

    [Theory]
    [InlineData(KubeletFiles.ClientFile, "h4 h5", "h1 h2 h3 in a wave")]
    [InlineData("/var/lib/kubelet/pki/kubelet.crt", "h1 h2 h3 in a wave", "h4 h5 in a wave")]
    public async Task PreviewAsync_WorkersCertificateHasExpired_SkipsTheWaveIfTheirPodsNoLongerServe(string file, params string[] restarts)
    {
        var now = _bench.Time.GetUtcNow();
        using var key = ECDsa.Create();
        using var expired = new CertificateRequest("CN=node", key, HashAlgorithmName.SHA256).CreateSelfSigned(
            now.AddYears(-1),
            now.AddDays(-1)
        );
        var answer = $"file {file}\n{expired.ExportCertificatePem()}\n";
        _bench.Sessions.Respond = (host, command, _) =>
            Task.FromResult(FakeSessions.Ok(host.Name is "h4" or "h5" && command.Script == CertificateScript.Text ? answer : _bench.Etcd));

        Assert.Equal(restarts, KubeletRestarts(await _bench.PlanAsync(new RenewCertificates(Samples.ClusterId, [], []))));
    }

    [Theory]
    [InlineData("ca", 1, "certificates")]
    [InlineData("apiserver", 4, "hosts")]
    [InlineData("apiserver", 8, "hosts")]
    public async Task PreviewAsync_ImpossibleRenewal_NamesTheField(string certificate, int host, string field)
    {
        var e = await Assert.ThrowsAsync<InvalidInputException>(() =>
            _bench.PreviewAsync(new RenewCertificates(Samples.ClusterId, [certificate], [Samples.HostId(host)]))
        );

        Assert.Equal(field, Assert.Single(e.Errors.Select(f => f.Field).Distinct()));
    }

    [Fact]
    public async Task StartAsync_OtherApiServerNames_AreStoredInTheCluster()
    {
        var change = new ChangeApiServerNames(Samples.ClusterId, ["k8s.example.org"]);
        var preview = await _bench.PreviewAsync(change);

        var deployment = await _bench.StartAsync(change, preview.Hash);

        var plan = _bench.Store.Plans[deployment.Id];
        Assert.Equal("api-server-names", plan.Stages[0].Key);
        Assert.Equal(["k8s.example.org"], plan.Spec.ExtraSans);
        Assert.All(plan.Stages.Where(s => s.Step == "renew-certificates"), s => Assert.Contains(s.Hosts[0].Commands, c => c.Key == "sans"));
    }

    // h4 is a worker at 10.0.0.14. Masters are API servers.
    [Theory]
    [InlineData("h4", true)]
    [InlineData("10.0.0.14", true)]
    [InlineData("h1", false)]
    [InlineData("10.0.0.11", false)]
    public async Task PreviewAsync_NewApiServerNameIsAWorkers_IsRefused(string name, bool refused)
    {
        var change = new ChangeApiServerNames(Samples.ClusterId, ["k8s.example.org", name]);

        if (!refused)
        {
            Assert.Contains(name, (await _bench.PlanAsync(change)).Spec.ExtraSans);
            return;
        }

        var error = Assert.Single((await Assert.ThrowsAsync<InvalidInputException>(() => _bench.PreviewAsync(change))).Errors);
        Assert.Equal("extraSans", error.Field);
        Assert.Contains("worker h4", error.Message.English, StringComparison.Ordinal);
    }

    private static IEnumerable<string> KubeletRestarts(Plan plan) =>
        plan
            .Stages.Where(s => s.Step == "kubelet-certificate")
            .Select(s => string.Join(' ', s.Hosts.Select(h => h.Member.HostName)) + (s.Wave is null ? "" : " in a wave"));
}
