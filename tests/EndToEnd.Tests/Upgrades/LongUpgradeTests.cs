using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Packages;
using ClusterPanel.EndToEnd.Tests.Fixtures;

namespace ClusterPanel.EndToEnd.Tests;

/// <summary>Upgrades that take too long for every day.</summary>
[Trait(nameof(Load), Load.Light)]
[Slow]
public sealed class LongUpgradeTests
{
    private const string Policy = """
        apiVersion: policy/v1beta1
        kind: PodSecurityPolicy
        metadata: {name: restricted}
        spec: {privileged: false}
        """;

    private static readonly CancellationToken None = CancellationToken.None;
    private static readonly TimeSpan Minute = TimeSpan.FromMinutes(1);

    [Fact]
    public async Task Upgrade_OverAllMinorVersions_IsOneDeployment()
    {
        await using var scenario = await Scenario.BeginAsync(3);
        var hosts = await scenario.AddHostsAsync(await scenario.RootPasswordAsync());
        var id = await UpgradeLab.CreateAsync(scenario, [.. hosts.Take(2)], 1, Scenario.Simulator!);
        var packages = new List<OfflinePackage>();
        foreach (var minor in Enumerable.Range(21, 18))
        {
            packages.Add(
                await UpgradeLab.RegisterAsync(scenario, await LabPackage.SimulatorAsync(minor == 30 ? "1.30.1" : $"1.{minor}.0"))
            );
        }

        // Created without kubectl apply, and its kind ends with 1.25.
        await scenario.Lab.RunAsync("h1", $"{Life.Kubectl} create -f -", Policy);
        var findings = await scenario.Backend.Upgrades.CheckAsync(id, packages.Single(p => p.Manifest.Version.Minor == 25).Id, false, None);
        Assert.Equal(["PodSecurityPolicy restricted (policy/v1beta1)"], findings.Single(f => f.Check.Key == "removed-apis").Items);

        var target = (await scenario.Backend.Upgrades.TargetsAsync(id, None)).Single(t => t.PackageId == packages[^1].Id);
        // Lab hosts have the cgroup of their machine.
        await scenario.DoAsync(new UpgradeCluster(id, target.Hops, AllowCgroupV1: true), 90 * Minute);

        Assert.Equal(packages.Select(p => p.Id), target.Hops);
        await UpgradeLab.RunsAsync(scenario, id, packages[^1], 2);
        // From 1.33 on, kubeadm connects the kubelet of a master to its own API server.
        await scenario.Lab.RunAsync("h1", $"grep 'server: https://{hosts[0].Address}:6443' /etc/kubernetes/kubelet.conf");
        await scenario.DoAsync(new AddNodes(id, [], [hosts[2].Id]), 5 * Minute);
        await UpgradeLab.RunsAsync(scenario, id, packages[^1], 3);
    }
}
