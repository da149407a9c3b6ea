using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Checks;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Kubernetes;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.EndToEnd.Tests.Fixtures;

namespace ClusterPanel.EndToEnd.Tests;

/// <summary>
/// A cluster of each version of Kubernetes. The simulator has its own table of what differs between versions, so a wrong row in the panel's
/// table makes the creation fail.
/// </summary>
[Trait(nameof(Load), Load.Light)]
[Slow]
public sealed class EachVersionTests
{
    private static readonly CancellationToken None = CancellationToken.None;
    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(8);

    [Theory]
    [InlineData("1.20.0")]
    [InlineData("1.22.0")]
    [InlineData("1.26.0")]
    [InlineData("1.28.0")]
    [InlineData("1.31.0")]
    [InlineData("1.34.0")]
    [InlineData("1.35.0")]
    [InlineData("1.36.0")]
    [InlineData("1.37.0")]
    [InlineData("1.38.0")]
    public async Task CreateAndRepair_SimulatorOfTheVersion_HasNoDrift(string version)
    {
        var parsed = KubernetesVersion.Parse(version);
        await using var scenario = await Scenario.BeginAsync(3);
        if (parsed.IsAtLeast(1, 33))
        {
            // These versions of kubeadm do not need it.
            await Task.WhenAll(scenario.Lab.Hosts.Select(h => scenario.Lab.RunAsync(h.Name, "rm /usr/bin/nsenter")));
        }

        var hosts = await scenario.AddHostsAsync(await scenario.RootPasswordAsync());
        var request = await scenario.RequestAsync(hosts, 2, await LabPackage.SimulatorAsync(version));
        // Lab hosts have the cgroup of their machine.
        request.Settings = request.Settings with { AllowsCgroupV1 = true };
        var report = await scenario.Backend.Preflight.RunAsync(request, null, None);
        var creation = await scenario.StartAsync(request);
        await scenario.EndsAsync(creation, DeploymentStatus.Succeeded, Limit);

        Assert.Empty(report.Rows.SelectMany(r => r.Findings).Where(r => r.Verdict == Verdict.Failed).Select(r => r.Fix));
        Assert.Empty(await DriftAsync(scenario, creation.ClusterId));

        // Without it, the API servers of these versions cannot read logs.
        string[] affected = parsed.IsAtLeast(1, 37) ? ["h1", "h2"] : [];
        await scenario.Lab.RunAsync("h1", $"{Life.Kubectl} delete clusterrolebinding kubeadm:apiserver-kubelet-client --ignore-not-found");
        Assert.Equal(affected, (await DriftAsync(scenario, creation.ClusterId)).Select(d => d.Node.HostName));
        await scenario.DoAsync(new RepairNodes(creation.ClusterId, [hosts[0].Id]), Limit);
        Assert.Empty(await DriftAsync(scenario, creation.ClusterId));
    }

    [Fact]
    public async Task Commands_HostHasCgroupV1_FollowTheAdviceOfTheirRefusal()
    {
        Assert.SkipWhen(File.Exists("/sys/fs/cgroup/cgroup.controllers"), "needs cgroup v1, which lab hosts get from their machine");
        await using var scenario = await Scenario.BeginAsync(2);
        using var api = await scenario.ApiAsync();
        var user = new Doctor(scenario, api, Guid.Empty);
        var refusing = await LabPackage.SimulatorAsync("1.35.0");
        string[] init = ["init", "--pk", await LabPackage.MakeAsync("hosts", "key"), "--accept-new-host-keys", "--yes", "--master"];
        await user.SucceedsAsync([.. init, scenario.Lab.Hosts[0].Address, "--pkg-url", await LabPackage.SimulatorAsync("1.34.0")]);
        string[][] commands =
        [
            ["upgrade", "--pkg-url", refusing, "--yes"],
            [.. init, scenario.Lab.Hosts[1].Address, "--pkg-url", refusing, "--cluster", "second", "--kube-proxy-mode", "iptables"],
        ];

        foreach (var command in commands)
        {
            var (code, refusal) = await user.RunAsync(command);
            Assert.True(code != 0 && refusal.Contains("--allow-cgroup-v1", StringComparison.Ordinal), refusal);
            await user.SucceedsAsync([.. command, "--allow-cgroup-v1"]);
        }
    }

    private static async Task<IReadOnlyList<NodeDrift>> DriftAsync(Scenario scenario, Guid id)
    {
        var cluster = (await scenario.Backend.Clusters.FindAsync(id, None))!;
        var health = await scenario.Backend.Health.ReadAsync(cluster, null, None);
        return new ClusterView(await scenario.Backend.Api.ReadAsync(cluster, None), null, health).Drift(cluster.Spec);
    }
}
