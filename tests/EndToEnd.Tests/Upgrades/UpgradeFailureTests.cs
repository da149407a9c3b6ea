using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.EndToEnd.Tests.Fixtures;

namespace ClusterPanel.EndToEnd.Tests;

/// <summary>An upgrade fails on a master, which goes back by itself. The simulator exists of all versions.</summary>
[Trait(nameof(Load), Load.Light)]
[Slow]
public sealed class UpgradeFailureTests
{
    private static readonly CancellationToken None = CancellationToken.None;
    private static readonly TimeSpan Minute = TimeSpan.FromMinutes(1);

    // Between the versions of kubeadm's configuration API. The panel waits long for a static pod, so both clusters are upgraded at once.
    [Fact]
    public async Task Upgrade_StaticPodDoesNotStart_GoesBackAndCanBeRetried()
    {
        await using var scenario = await Scenario.BeginAsync(6);
        var hosts = await scenario.AddHostsAsync(await scenario.RootPasswordAsync());
        await Task.WhenAll(
            FailAndRetryAsync(scenario, [.. hosts.Take(3)], "1.21.0", "1.22.0"),
            FailAndRetryAsync(scenario, [.. hosts.Skip(3)], "1.30.0", "1.31.0")
        );
    }

    private static async Task FailAndRetryAsync(Scenario scenario, IReadOnlyList<Host> hosts, string from, string to)
    {
        var master = hosts[0].Name;
        var request = await scenario.RequestAsync([.. hosts.Take(2)], 1, await LabPackage.SimulatorAsync(from));
        request.Name = $"of-{master}";
        var created = await scenario.StartAsync(request);
        await scenario.EndsAsync(created, DeploymentStatus.Succeeded, 10 * Minute);
        var id = created.ClusterId;
        var next = await UpgradeLab.RegisterAsync(scenario, await LabPackage.SimulatorAsync(to));
        await scenario.Lab.SetFaultAsync(master, $"kube-scheduler: exit=v{to}");

        var upgrade = await scenario.StartAsync(new UpgradeCluster(id, [next.Id]));
        await scenario.EndsAsync(upgrade, DeploymentStatus.Failed, 10 * Minute);

        Assert.Contains(await scenario.LogAsync(upgrade), l => l.Text.Contains("back at its previous manifests", StringComparison.Ordinal));
        Assert.Contains(
            $":v{from}",
            await scenario.Lab.RunAsync(master, "grep image: /etc/kubernetes/manifests/kube-scheduler.yaml"),
            StringComparison.Ordinal
        );
        await scenario.UntilHostAsync(master, "curl -sk https://127.0.0.1:10259/healthz | grep -qx ok", Minute);

        await scenario.Lab.RunAsync(master, "rm /etc/simulator/faults");
        await scenario.Backend.Deployments.RetryAsync(upgrade.Id, null, None);
        await scenario.EndsAsync(upgrade, DeploymentStatus.Succeeded, 10 * Minute);
        await UpgradeLab.RunsAsync(scenario, id, next, 2, master);
        await scenario.DoAsync(new AddNodes(id, [], [hosts[2].Id]), 5 * Minute);
        await UpgradeLab.RunsAsync(scenario, id, next, 3, master);
    }
}
