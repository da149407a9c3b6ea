using ClusterPanel.Core.Changes;
using ClusterPanel.EndToEnd.Tests.Fixtures;

namespace ClusterPanel.EndToEnd.Tests;

/// <summary>Hardens real clusters.</summary>
[Slow]
public sealed class HardeningTests
{
    private const string Run = $"{Life.Kubectl} run --image={ClusterUse.LabImage} --image-pull-policy=Never";
    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(15);

    [Fact]
    public async Task Strict_OnARunningCluster_NamesWhatItRefusesAndLeavesNothing()
    {
        await using var scenario = await Scenario.BeginAsync(2);
        using var api = await scenario.ApiAsync();
        var (lab, hosts) = (scenario.Lab, await scenario.AddHostsAsync(await scenario.RootPasswordAsync()));
        var before = await HostSnapshot.TakeAsync(lab, "h2");
        var user = new Doctor(scenario, api, await UpgradeLab.CreateAsync(scenario, hosts, 1, await RealPackage.OfAsync("1.34")));
        var file = Path.Combine(Repository.Output, "strict.yaml");
        await File.WriteAllTextAsync(
            file,
            "apiVersion: clusterpanel/v1\nkind: Cluster\nmetadata: {name: first}\nspec: {hardening: strict}\n",
            CancellationToken.None
        );
        await lab.RunAsync(
            "h1",
            $$$$"""
            {{{{Run}}}} agent --privileged --command -- sleep 100000
            free=$({{{{Life.Kubectl}}}} get node h2 -o 'jsonpath={.status.allocatable.memory}' | tr -d Ki)
            {{{{Run}}}} large --override-type strategic --overrides '{"spec": {"terminationGracePeriodSeconds": 1, "containers":
              [{"name": "large", "resources": {"requests": {"memory": "'$((free - 250000))'Ki"} } }]} }' --command -- sleep 100000
            {{{{Life.Kubectl}}}} wait --for=condition=Ready pod/agent pod/large --timeout=100s
            """
        );
        await lab.RunAsync("h2", "rm /var/lib/kubelet/pki/kubelet.crt /var/lib/kubelet/pki/kubelet.key; systemctl restart kubelet");

        Assert.Matches("reserves .* on h2", (await user.RunAsync("apply", "-f", file, "--yes")).Output);
        await lab.RunAsync("h1", $"{Life.Kubectl} delete pod large");
        Assert.Contains("default/agent: privileged", await user.SucceedsAsync("apply", "-f", file, "--yes"), StringComparison.Ordinal);

        await Hardened.AssertAsync(lab, "h1", "h2");
        await lab.RunAsync("h1", $"{Run} second --privileged 2>&1 | grep 'violates PodSecurity'; {Life.Kubectl} exec agent -- sh -c :");
        await ClusterUse.PodsRunAsync(scenario, "h1", ["h1", "h2"]);
        await OwnersEdits.AreNoneAsync(scenario, user.Id);
        Assert.Contains("No backup has the key", (await user.RunAsync("doctor")).Output, StringComparison.Ordinal);
        await scenario.DoAsync(new ResetCluster(user.Id, []), Limit);
        Assert.Empty(HostSnapshot.Compare(before, await HostSnapshot.TakeAsync(lab, "h2")));
    }

    [Fact]
    public async Task Standard_OnTheOldestVersion_GoesWithoutWhatItLacks()
    {
        var package = await RealPackage.WithDockerAsync("1.17");
        await using var scenario = await Scenario.BeginAsync(2);
        using var api = await scenario.ApiAsync();
        var (user, hosts) = (new Doctor(scenario, api, Guid.Empty), await scenario.AddHostsAsync(await scenario.RootPasswordAsync()));

        var output = await user.SucceedsAsync("init", "--master", hosts[0].Address, "--pkg-url", package, "--hardening=standard", "--yes");
        await user.SucceedsAsync("join", "--node", hosts[1].Address, "--yes");

        Assert.Contains("needs Kubernetes 1.21", output, StringComparison.Ordinal);
        await Hardened.AssertAsync(scenario.Lab, "h1", "h2");
        await ClusterUse.PodsRunAsync(scenario, "h1", ["h1", "h2"]);
    }
}
