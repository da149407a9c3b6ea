using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.EndToEnd.Tests.Fixtures;

namespace ClusterPanel.EndToEnd.Tests;

/// <summary>Pod networks whose manifests have other addresses and interfaces than the cluster, and an operator's own network.</summary>
[Slow]
public sealed class PodNetworkTests
{
    private const string Pods = "10.32.0.0/16";
    private static readonly CancellationToken None = CancellationToken.None;

    [Fact]
    public async Task Create_OperatorInstallsTheNetwork_SucceedsAndAddedNodesWaitForIt()
    {
        await using var scenario = await Scenario.BeginAsync(3);
        var hosts = await scenario.AddHostsAsync(await scenario.RootPasswordAsync());
        var request = await scenario.RequestAsync([.. hosts.Take(2)], 1, Scenario.Simulator!);
        request.CniManifest = ClusterSpec.OwnNetwork;

        var deployment = await scenario.StartAsync(request);
        await scenario.EndsAsync(deployment, DeploymentStatus.Succeeded, TimeSpan.FromMinutes(6));

        Assert.Contains(await scenario.LogAsync(deployment), l =>
            l.Text.StartsWith("Now install your pod network with kubectl apply -f FILE. ", StringComparison.Ordinal)
        );
        Assert.Equal("False False", (await ReadyAsync(scenario)).Trim());

        await scenario.Lab.RunAsync("h1", $"{Life.Kubectl} apply -f /var/lib/clusterpanel/package/*/kube/conf/net/cni.yaml");
        await scenario.UntilHostAsync(
            "h1",
            $"{Life.Kubectl} wait --for=condition=Ready node/h1 node/h2 --timeout=3s",
            TimeSpan.FromMinutes(2)
        );
        await scenario.DoAsync(new AddNodes(deployment.ClusterId, [], [hosts[2].Id]), TimeSpan.FromMinutes(5));

        Assert.Equal("True True True", (await ReadyAsync(scenario)).Trim());
        Assert.Equal(ClusterStatus.Ready, (await scenario.Backend.Clusters.FindAsync(deployment.ClusterId, None))!.Status);
    }

    [Theory]
    [InlineData("Calico")]
    [InlineData("Flannel")]
    public async Task Create_RealKubernetesWithAManifestForAnotherNetwork_PodsReachEachOther(string network)
    {
        var parts = await RealPackage.AnyAsync();
        await using var scenario = await Scenario.BeginAsync(3);
        var hosts = await scenario.AddHostsAsync(await scenario.RootPasswordAsync());
        var package = await NetworkPackage.MakeAsync(
            parts,
            network == "Calico" ? NetworkPackage.Calico : NetworkPackage.Flannel,
            scenario.DataDirectory
        );
        var request = await scenario.RequestAsync(hosts, 1, package);
        request.Settings = request.Settings with { PodSubnet = Pods };

        await scenario.EndsAsync(await scenario.StartAsync(request), DeploymentStatus.Succeeded, TimeSpan.FromMinutes(20));

        var ranges = await scenario.Lab.RunAsync("h1", $"{Life.Kubectl} get nodes -o 'jsonpath={{.items[*].spec.podCIDR}}'");
        Assert.All(ranges.Trim().Split(' '), r => Assert.StartsWith("10.32.", r, StringComparison.Ordinal));
        foreach (var host in hosts)
        {
            // The settings that the network's program received on that node, from its process. Others end while they are read.
            var settings = await scenario.Lab.RunAsync(
                host.Name,
                "for p in $(pgrep -f hostgw); do cat /proc/$p/cmdline /proc/$p/environ 2> /dev/null || :; done | tr '\\0' '\\n'"
            );
            Assert.Contains(
                network == "Calico" ? $"IP_AUTODETECTION_METHOD=can-reach={host.Address}\n" : $"--iface={host.Address}\n",
                settings,
                StringComparison.Ordinal
            );
        }

        var applied = await scenario.Lab.RunAsync(
            "h1",
            $"{Life.Kubectl} -n kube-system get configmap {(network == "Calico" ? "calico-config" : "kube-flannel-cfg")} -o json"
        );
        Assert.Contains(
            network == "Calico" ? $"\"{hosts.Min(h => h.Facts!.Mtu[h.Facts.DefaultInterface]) - 20}\"" : $"\\\"Network\\\": \\\"{Pods}\\\"",
            applied,
            StringComparison.Ordinal
        );
        await ClusterUse.PodsRunAsync(scenario, "h1", [.. hosts.Select(h => h.Name)]);
    }

    private static Task<string> ReadyAsync(Scenario scenario) =>
        scenario.Lab.RunAsync("h1", $"{Life.Kubectl} get nodes -o 'jsonpath={{.items[*].status.conditions[?(@.type==\"Ready\")].status}}'");
}
