using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Engine;
using ClusterPanel.EndToEnd.Tests.Fixtures;
using Microsoft.Playwright;

namespace ClusterPanel.EndToEnd.Tests;

/// <summary>Upgrade checks that only hosts can make fail.</summary>
[Slow]
public sealed class UpgradeChecksTests
{
    private static readonly CancellationToken None = CancellationToken.None;
    private static readonly TimeSpan Minute = TimeSpan.FromMinutes(1);

    [Fact]
    public async Task Checks_ObstaclesOnHosts_AreNamedUntilTheyAreRemoved()
    {
        await using var scenario = await Scenario.BeginAsync(2);
        var hosts = await scenario.AddHostsAsync(await scenario.RootPasswordAsync());
        var id = await UpgradeLab.CreateAsync(scenario, hosts, 1, await LabPackage.SimulatorAsync("1.33.0"));
        var next = await UpgradeLab.RegisterAsync(scenario, await LabPackage.SimulatorAsync("1.34.0"));
        Assert.Empty(await UpgradeLab.FailedChecksAsync(scenario, id, next));

        await scenario.Lab.SetFaultAsync("h1", "etcdctl: version=3.5.21");
        await scenario.Lab.RunAsync("h2", "echo 'KUBELET_EXTRA_ARGS=\"--register-schedulable=true\"' > /etc/default/kubelet");
        var failed = await UpgradeLab.FailedChecksAsync(scenario, id, next);
        if (Browser.Missing is null)
        {
            await PagesAsync(scenario, id, next.Manifest.Version.ToString());
        }

        var started = await scenario.StartAsync(new UpgradeCluster(id, [next.Id]));
        await scenario.EndsAsync(started, DeploymentStatus.Failed, 5 * Minute);
        var attempts = await scenario.Backend.Journal.ListAttemptsAsync(started.Id, None);

        Assert.Equal(["etcd-version", "kubelet-flags"], failed.Select(f => f.Check.Key).Order(StringComparer.Ordinal));
        Assert.Contains("h2", Assert.Single(failed, f => f.Check.Key == "kubelet-flags").Items[0].English, StringComparison.Ordinal);
        Assert.All(attempts, a => Assert.StartsWith("upgrade-check-", a.Stage, StringComparison.Ordinal));
        await scenario.Lab.RunAsync("h1", "rm /etc/simulator/faults");
        await scenario.Lab.RunAsync("h2", "rm /etc/default/kubelet");
        Assert.Empty(await UpgradeLab.FailedChecksAsync(scenario, id, next));
    }

    // CanaryTests opens every page, but these two are nearly empty there: one without a newer package, the other without a plan.
    private static async Task PagesAsync(Scenario scenario, Guid cluster, string version)
    {
        await using var browser = await scenario.BrowseAsync();
        await browser.MakeAdministratorAsync(scenario.Panel.SetupCode!);
        var (page, faults) = (browser.Page, new List<string>());

        await page.GotoAsync($"/clusters/{cluster}/upgrade");
        await page.GetByLabel(version).CheckAsync();
        await Assertions.Expect(page.GetByText("2 checks prevent the upgrade.")).ToBeVisibleAsync();
        await browser.ShootInBothThemesAsync("upgrade-checks", CheckAsync);

        await page.GotoAsync($"/clusters/{cluster}/nodes/maintain");
        await page.GetByLabel("All nodes").CheckAsync();
        await browser.Button("Show plan").ClickAsync();
        await page.GetByLabel("Wait for a maintenance window").CheckAsync();
        await Assertions.Expect(page.GetByLabel("Time zone")).ToBeVisibleAsync();
        await browser.ShootInBothThemesAsync("maintain-nodes", CheckAsync);

        Assert.True(faults.Count == 0, string.Join('\n', faults));
        browser.AssertClean();

        async Task CheckAsync() => faults.AddRange(await browser.FaultsForReadersAsync());
    }
}
