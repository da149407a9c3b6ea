using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Steps;
using ClusterPanel.EndToEnd.Tests.Fixtures;

namespace ClusterPanel.EndToEnd.Tests;

/// <summary>kubeadm upgrades the add-ons with the last master, which never gets its turn here.</summary>
[Slow]
public sealed class UpgradeCompletionTests
{
    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(10);

    [Fact]
    public async Task RealKubernetes_PodOfARemovedMasterIsLeft_WaitsForItsEnd()
    {
        await using var scenario = await Scenario.BeginAsync(1);
        var hosts = await scenario.AddHostsAsync(await scenario.RootPasswordAsync());
        var id = await UpgradeLab.CreateAsync(scenario, hosts, 1, await RealPackage.OfAsync("1.33"));
        var next = await UpgradeLab.RegisterAsync(scenario, await RealPackage.OfAsync("1.34"));

        // The finalizer decides how long it stays.
        await scenario.Lab.ApplyAsync(
            "h1",
            """
            apiVersion: v1
            kind: Pod
            metadata: {name: kube-apiserver-gone, namespace: kube-system, labels: {component: kube-apiserver}, finalizers: [lab.local/stay]}
            spec: {nodeName: gone, containers: [{name: kube-apiserver, image: previous}]}
            """
        );

        var upgrade = await scenario.StartAsync(new UpgradeCluster(id, [next.Id]));
        await scenario.UntilAsync(
            upgrade,
            (d, attempts) =>
                d.HasEnded || attempts.Any(a => a.Activity?.English.Contains("kube-apiserver-gone", StringComparison.Ordinal) == true),
            Limit
        );
        await scenario.Lab.RunAsync(
            "h1",
            $"{Life.Kubectl} -n kube-system patch pod kube-apiserver-gone -p 'metadata: {{finalizers: null}}'"
        );

        await scenario.EndsAsync(upgrade, DeploymentStatus.Succeeded, Limit);
        await UpgradeLab.RunsAsync(scenario, id, next, 1);
    }

    [Fact]
    public async Task Upgrade_LastMasterIsRemovedInstead_UpgradesTheAddOnsTheNextTime()
    {
        await using var scenario = await Scenario.BeginAsync(2);
        var hosts = await scenario.AddHostsAsync(await scenario.RootPasswordAsync());
        var id = await UpgradeLab.CreateAsync(scenario, hosts, 2, await LabPackage.SimulatorAsync("1.30.0"));
        var next = await UpgradeLab.RegisterAsync(scenario, await LabPackage.SimulatorAsync("1.31.0"));
        var upgrade = new UpgradeCluster(id, [next.Id]);
        var plan = (await scenario.Backend.Changes.PreviewAsync(upgrade, CancellationToken.None)).Plan;
        var masters = plan.Stages.Where(s => s.Step == "upgrade-control-plane").Select(s => s.Hosts[0].Member).ToList();
        await scenario.Lab.SetFaultAsync(masters[1].HostName, "upgrade: fail-after=preflight");
        await scenario.EndsAsync(await scenario.StartAsync(upgrade), DeploymentStatus.Failed, Limit);
        await scenario.DoAsync(new RemoveNodes(id, [masters[1].HostId], [], [], new DrainOptions()), Limit);
        Assert.EndsWith(":v1.30.0", await ProxyAsync(), StringComparison.Ordinal);

        await scenario.DoAsync(upgrade, Limit);

        Assert.EndsWith(":v1.31.0", await ProxyAsync(), StringComparison.Ordinal);

        Task<string> ProxyAsync() =>
            scenario.Lab.RunAsync(masters[0].HostName, $"{Life.Kubectl} -n kube-system get daemonset kube-proxy -o 'jsonpath={{..image}}'");
    }
}
