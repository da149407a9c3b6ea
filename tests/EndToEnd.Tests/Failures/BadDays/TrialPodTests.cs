using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.EndToEnd.Tests.Fixtures;

namespace ClusterPanel.EndToEnd.Tests;

/// <summary>In unusual clusters, the tests of parts and pods pass, or say why they have not tested.</summary>
[Slow]
public sealed class TrialPodTests
{
    private const string InSystem = $"{Life.Kubectl} -n kube-system";

    // The lab's pod network enforces no policy, so the rules do what Calico makes of it.
    private const string DefaultDeny = """
        apiVersion: networking.k8s.io/v1
        kind: NetworkPolicy
        metadata: {name: default-deny, namespace: kube-system}
        spec: {podSelector: {}, policyTypes: [Ingress, Egress]}
        """;

    private const string Denial = "FORWARD -t mangle -d 100.64.0.0/10 -j DROP";

    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(15);

    [Fact]
    public async Task Strict_WithBrokenDeniedOrNoDns_FailsOnlyIfBroken()
    {
        await using var scenario = await Scenario.BeginAsync(2);
        var package = await RealPackage.OfAsync("1.34");
        var doctor = await CreateAsync(scenario, package, r => r.Settings = HardeningProfile.Choose(r.Settings, HardeningLevel.Strict));
        Assert.DoesNotContain("not tested", await doctor.SucceedsAsync("doctor", "--test"), StringComparison.Ordinal);

        await scenario.Lab.RunAsync("h1", $"{InSystem} set selector service kube-dns k8s-app=other");
        await doctor.NoteAsync($"found after {await doctor.HasAsync("DNS", "Repair"):0} s");
        await scenario.Lab.RunAsync("h1", $"{InSystem} set selector service kube-dns k8s-app=kube-dns");
        await doctor.IsHealthyAsync();

        await scenario.Lab.ApplyAsync("h1", DefaultDeny);
        await OnAllAsync(scenario, $"iptables -w -I {Denial}");
        Assert.Contains(
            "not tested: networkpolicy/default-deny",
            await doctor.SucceedsAsync("repair", "h2", "--yes"),
            StringComparison.Ordinal
        );
        Assert.Contains("not tested", await doctor.SucceedsAsync("doctor", "--test"), StringComparison.Ordinal);
        await OnAllAsync(scenario, $"iptables -w -D {Denial}");
        await scenario.Lab.RunAsync("h1", $"{InSystem} delete networkpolicy default-deny");

        var spec = (await scenario.Backend.ClusterStore.FindAsync(doctor.Id, CancellationToken.None))!.Spec;
        await scenario.DoAsync(new ChangeSettings(doctor.Id, spec with { WithoutCoreDns = true }), Limit);
        Assert.Contains("CoreDNS or kube-proxy is switched off", await doctor.SucceedsAsync("doctor", "--test"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Docker_Hangs_IsRestartedAndPassesTheTest()
    {
        await using var scenario = await Scenario.BeginAsync(2);
        var doctor = await CreateAsync(scenario, await RealPackage.WithDockerAsync("1.17"), _ => { });

        await scenario.Lab.RunAsync("h2", "pkill -STOP -x dockerd");
        await doctor.NoteAsync($"found after {await doctor.FindsAsync("h2.* runs, but does not respond", "Repair"):0} s");
        await doctor.HealsAsync();
        await doctor.IsHealthyAsync();

        Assert.DoesNotContain("not tested", await doctor.SucceedsAsync("doctor", "--test"), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(false, "the cluster has no pod network yet")]
    [InlineData(true, "the simulator runs none")]
    public async Task Test_NoPodCanRun_SucceedsAndSaysWhy(bool isSimulated, string why)
    {
        await using var scenario = await Scenario.BeginAsync(2);
        var package = isSimulated ? Scenario.Simulator! : await RealPackage.OfAsync("1.34");
        var doctor = await CreateAsync(scenario, package, r => r.CniManifest = isSimulated ? r.CniManifest : ClusterSpec.OwnNetwork);

        var test = await scenario.EndsAsync(await scenario.StartAsync(new TestCluster(doctor.Id)), DeploymentStatus.Succeeded, Limit);

        Assert.Contains(why, test.Reason?.English, StringComparison.Ordinal);
    }

    private static Task<string[]> OnAllAsync(Scenario scenario, string script) =>
        Task.WhenAll(scenario.Lab.Hosts.Select(host => scenario.Lab.RunAsync(host.Name, script)));

    private static async Task<Doctor> CreateAsync(Scenario scenario, string package, Action<ClusterRequest> choose)
    {
        var hosts = await scenario.AddHostsAsync(await scenario.RootPasswordAsync());
        var request = await scenario.RequestAsync(hosts, 1, package);
        choose(request);
        var creation = await scenario.EndsAsync(await scenario.StartAsync(request), DeploymentStatus.Succeeded, Limit);
        return new(scenario, await scenario.ApiAsync(), creation.ClusterId);
    }
}
