using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.EndToEnd.Tests.Fixtures;

namespace ClusterPanel.EndToEnd.Tests;

/// <summary>Changes of the control plane's settings in a real Kubernetes.</summary>
[Slow]
public sealed class ControlPlaneSettingsTests
{
    private const string Head = "apiVersion: kubeadm.k8s.io/v1beta3\nkind: ClusterConfiguration\n";

    private const string Right = """
        apiServer: {extraArgs: {service-node-port-range: 20000-32767}}
        controllerManager: {extraArgs: {terminated-pod-gc-threshold: "77"}}
        scheduler: {extraArgs: {v: "1"}}
        etcd: {local: {extraArgs: {snapshot-count: "7777"}}}
        """;

    private const string RunsRight = """
        pgrep -f '[k]ube-apiserver.*range=20000-' && pgrep -f '[k]ube-controller.*threshold=77' &&
          pgrep -f '[k]ube-scheduler.*--v=1' && pgrep -f '[e]tcd.*snapshot-count=7777'
        """;

    private const string ReadMap = $"{Life.Kubectl} -n kube-system get cm kubeadm-config -o 'jsonpath={{.data.ClusterConfiguration}}'";
    private const string ReadAll = $"cat /etc/kubernetes/manifests/* && {ReadMap}";

    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(20);

    [Fact]
    public async Task ThreeMasters_AllComponentsChangeAndOneIsRefused_NoRequestFails()
    {
        var package = await RealPackage.OfAsync("1.34");
        await using var scenario = await Scenario.BeginAsync(4);
        var id = await UpgradeLab.CreateAsync(scenario, await scenario.AddHostsAsync(await scenario.RootPasswordAsync()), 3, package);
        await scenario.Lab.RunAsync("h1", $"{Life.Kubectl} create secret generic kept --from-literal=a={RealEncryptionTests.Plain}");
        var clients = await VipClients.StartAsync(scenario.Lab, "h4", "h1", new ClusterSettings().VirtualIp, perSecond: 4);

        clients.Mark("four components change");
        // The key needs a round of its own.
        await scenario.DoAsync(Change(id, Right, encrypts: true), 2 * Limit);
        clients.Mark("an API server goes back");
        await GoesBackAsync(scenario, id, "service-node-port-range", "no-such-flag", encrypts: true);

        var phases = await clients.EndAsync();
        TestContext.Current.TestOutputHelper?.WriteLine(VipClients.Table(phases));
        await Task.WhenAll(scenario.Lab.Hosts.Take(3).Select(h => RunsRightAsync(scenario, h.Name)));
        await scenario.Lab.RunAsync("h3", "grep -q initial-cluster-state=existing /etc/kubernetes/manifests/etcd.yaml");
        await RealEncryptionTests.AssertEncryptedAsync(scenario);
        await Task.WhenAll(Enumerable.Range(0, 3).Select(master => RealEncryptionTests.AssertReadsAsync(scenario, master)));
        Assert.True(phases.All(p => p.Requests > 0 && p.Failed == p.Stalled), VipClients.Table(phases));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task OneMaster_SettingsAreSetRefusedAndRemoved_EndsAsItBegan(bool withDocker)
    {
        var package = await (withDocker ? RealPackage.WithDockerAsync("1.17") : RealPackage.OfAsync("1.34"));
        await using var scenario = await Scenario.BeginAsync(1);
        var id = await UpgradeLab.CreateAsync(scenario, await scenario.AddHostsAsync(await scenario.RootPasswordAsync()), 1, package);
        var manifests = await scenario.Lab.RunAsync("h1", "cat /etc/kubernetes/manifests/*");

        await scenario.DoAsync(Change(id, Right), Limit);
        await GoesBackAsync(scenario, id, "20000-32767", "all-ports");
        await GoesBackAsync(scenario, id, "snapshot-count", "no-such-flag");
        await RunsRightAsync(scenario, "h1");
        await OwnersEdits.AreNoneAsync(scenario, id);
        Assert.Contains("20000-32767", await scenario.Lab.RunAsync("h1", ReadMap), StringComparison.Ordinal);

        await scenario.DoAsync(Change(id, ""), Limit);
        Assert.Equal(manifests, await scenario.Lab.RunAsync("h1", "cat /etc/kubernetes/manifests/*"));
        Assert.DoesNotContain("20000-32767", await scenario.Lab.RunAsync("h1", ReadMap), StringComparison.Ordinal);
    }

    private static ChangeSettings Change(Guid id, string fields, bool encrypts = false) =>
        new(id, new() { KubeadmConfiguration = Head + fields, EncryptsSecrets = encrypts });

    // Controller manager and scheduler exit when they cannot renew their leases, and kubelet starts them again after a back-off.
    private static Task RunsRightAsync(Scenario scenario, string host) => scenario.UntilHostAsync(host, RunsRight, TimeSpan.FromMinutes(3));

    private static async Task GoesBackAsync(Scenario scenario, Guid id, string right, string wrong, bool encrypts = false)
    {
        var before = await scenario.Lab.RunAsync("h1", ReadAll);
        var change = await scenario.StartAsync(Change(id, Right.Replace(right, wrong, StringComparison.Ordinal), encrypts));
        Assert.Contains(
            wrong,
            (await scenario.EndsAsync(change, DeploymentStatus.Failed, Limit)).Reason?.English,
            StringComparison.Ordinal
        );
        await scenario.UntilHostAsync("h1", ReadMap, Limit);
        Assert.Equal(before, await scenario.Lab.RunAsync("h1", ReadAll));
    }
}
