using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Packages;
using ClusterPanel.EndToEnd.Tests.Fixtures;

namespace ClusterPanel.EndToEnd.Tests;

/// <summary>Upgrades of a real Kubernetes. conda-forge has no build of 1.26 to 1.28.</summary>
[Slow]
public sealed class RealUpgradeTests
{
    [Fact]
    public Task ThreeMasters_PanelKilled_ClientsAndPodsNoticeNothing() => UpgradeWithClients.RunAsync();

    [Fact]
    public Task From120_MinorByMinor_Runs125() => UpgradeAsync(20, 25);

    [Fact]
    public Task From129_MinorByMinor_Runs134() => UpgradeAsync(29, 34);

    private static async Task UpgradeAsync(int from, int to)
    {
        var first = await RealPackage.OfAsync($"1.{from}");
        await using var scenario = await Scenario.BeginAsync(3);
        var packages = new List<OfflinePackage>();
        for (var minor = from + 1; minor <= to; minor++)
        {
            packages.Add(await UpgradeLab.RegisterAsync(scenario, await RealPackage.OfAsync($"1.{minor}")));
        }

        var life = await Life.BeginAsync(scenario, "h2", first, TimeSpan.FromMinutes(60));
        await OwnersEdits.AreNoneAsync(scenario, life.Id);
        await scenario.Lab.RunAsync("h1", $"{Life.Kubectl} create secret generic kept --from-literal=a=b");

        await life.DoAsync(new UpgradeCluster(life.Id, [.. packages.Select(p => p.Id)]));
        await life.DoAsync(new AddNodes(life.Id, life.Ids("h3"), []));

        await UpgradeLab.RunsAsync(scenario, life.Id, packages[^1], 3);
        Assert.Equal("b", await scenario.Lab.RunAsync("h3", $"{Life.Kubectl} get secret kept -o 'jsonpath={{.data.a}}' | base64 -d"));
        await OwnersEdits.AreNoneAsync(scenario, life.Id);
        var spec = (await life.ClusterAsync()).Spec;
        Assert.Equal((null, null, null), (spec.KubeadmConfiguration, spec.Patches, spec.KeptEdits));
        await CertificateFiles.AreLongAsync(scenario, ["h1", "h3"], ["h2"]);
        await ClusterUse.PodsRunAsync(scenario, "h1", ["h1", "h2", "h3"]);
    }
}
