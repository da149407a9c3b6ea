using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Engine;
using ClusterPanel.EndToEnd.Faults;
using ClusterPanel.EndToEnd.Tests.Fixtures;
using Microsoft.Playwright;

namespace ClusterPanel.EndToEnd.Tests;

/// <summary>The crash matrix of an extension of the CAs, on a real cluster that the panel has created, with PostgreSQL.</summary>
[Slow]
public sealed class ExtensionFaultsTests
{
    private static readonly CancellationToken None = CancellationToken.None;
    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(25);
    private static readonly string[] Nodes = ["h1", "h2", "h3", "h4"];

    [Fact]
    public async Task Extension_PanelIsKilledInEveryStage_EndsWithLongCas()
    {
        Assert.SkipWhen(Browser.Missing is not null, Browser.Missing ?? "");
        Assert.SkipWhen(PostgresServer.Programs is null, "needs PostgreSQL: apt-get install postgresql");
        await using var postgres = await PostgresServer.StartAsync(PostgresServer.Programs!);
        await using var scenario = await Scenario.BeginAsync(4, postgres.ConnectionString, faults: []);
        using var api = await scenario.ApiAsync();
        var hosts = await scenario.AddHostsAsync(await scenario.RootPasswordAsync());
        var user = new Doctor(scenario, api, await UpgradeLab.CreateAsync(scenario, hosts, 3, await RealPackage.OfAsync("1.34")));

        await ExtendAndRestoreInPlaceAsync(scenario, user);
        await StopAndRepeatAfterTheEndAsync(scenario, user);
    }

    private static async Task ExtendAndRestoreInPlaceAsync(Scenario scenario, Doctor user)
    {
        var authorities = new ShortAuthorities(scenario.Lab, Nodes);
        await authorities.ShortenAsync(TimeSpan.FromDays(20));
        await authorities.RebootAsync();
        foreach (var master in Nodes[..3])
        {
            await scenario.UntilHostAsync(master, $"{Life.Kubectl} get --raw /readyz", TimeSpan.FromMinutes(5));
        }

        // The last report can be from before the reboot, so only a steady health counts.
        Assert.Null(await user.AdviceAsync());

        var points = CrashPoint.EverywhereInExtension(CrashFault.KillPanel, FaultMoment.During);
        await PlanFaultsAsync(scenario, points.Select(p => p.Place));
        var extension = await scenario.StartAsync(new RenewCertificates(user.Id, [], []) { ExtendCas = true });
        await FinishAsync(scenario, extension, points);
        await authorities.AreLongAsync(Nodes);

        // The extension has made this backup before it changed the CAs.
        var backup = Assert.Single(await scenario.Backend.Backups.ListAsync(user.Id, None));
        await scenario.Lab.RunAsync("h1", $"{Life.Kubectl} create configmap after-the-backup");
        await scenario.DoAsync(new RestoreCluster(user.Id, backup.Id), Limit);
        Assert.False(await scenario.Lab.TryAsync("h1", $"{Life.Kubectl} get configmap after-the-backup"));
        await authorities.AreLongAsync(Nodes);
        await user.IsHealthyAsync();
    }

    // The first extension changes only the files, so etcd keeps the expired CA in its memory.
    private static async Task StopAndRepeatAfterTheEndAsync(Scenario scenario, Doctor user)
    {
        var authorities = new ShortAuthorities(scenario.Lab, Nodes);
        await authorities.ShortenAsync(TimeSpan.FromSeconds(30));
        await authorities.PassAsync();
        await authorities.RebootAsync();
        await user.FindsAsync("^h.: the CA in .* expired", "ExtendCas");

        var stop = new FaultPoint("renew-certificates", "h1", FaultMoment.Before, FaultAction.Wait);
        var points = CrashPoint.EverywhereInExtensionAfterExpiry(CrashFault.KillPanel, FaultMoment.After);
        var faults = await PlanFaultsAsync(scenario, points.Select(p => p.Place).Append(stop));
        await using var browser = await scenario.BrowseAsync();
        await browser.SignInAsync(scenario.AdministratorPassword);
        await browser.Page.GotoAsync($"/clusters/{user.Id}");
        await browser.Link("Extend the CAs").First.WaitForAsync(new() { Timeout = 180_000 });
        await browser.ShootAsync("extend-cas-finding");
        await browser.Link("Extend the CAs").First.ClickAsync();
        await browser.OffersAsync("Renew");
        await browser.ShootAsync("extend-cas-plan", whole: true);
        await browser.Button("Renew").ClickAsync();
        await Poll.UntilAsync(() => Task.FromResult(faults.ReachedAt(stop) is not null), "the renewal", Limit);
        var stopped = (await scenario.Backend.Journal.FindCurrentAsync(user.Id, None))!;
        await scenario.Backend.Deployments.CancelAsync(stopped.Id, None);
        faults.Release(stop);
        await scenario.EndsAsync(stopped, DeploymentStatus.Canceled, Limit);
        await browser.Page.GotoAsync("about:blank");

        var extension = await scenario.StartAsync(new RenewCertificates(user.Id, [], []) { ExtendCas = true });
        await FinishAsync(scenario, extension, points);
        await authorities.AreLongAsync(Nodes);
        await user.IsHealthyAsync();
        await browser.Page.GotoAsync($"/deployments/{extension.Id}");
        await Assertions.Expect(browser.Page.GetByText("Restart the pods that use the API").First).ToBeVisibleAsync();
        await browser.ShootAsync("extend-cas-result");
    }

    private static async Task<FaultPlan> PlanFaultsAsync(Scenario scenario, IEnumerable<FaultPoint> places)
    {
        var faults = new FaultPlan(scenario.Panel.FaultFolder!);
        await scenario.Panel.KillAsync();
        faults.Write([.. places]);
        await scenario.Panel.StartAsync();
        return faults;
    }

    private static async Task FinishAsync(Scenario scenario, Deployment deployment, IReadOnlyList<CrashPoint> points)
    {
        await new CrashRun(scenario, null, points).FinishAsync(deployment, await scenario.Backend.Hosts.ListAsync(None), Limit);
        var faults = new FaultPlan(scenario.Panel.FaultFolder!);
        Assert.All(points, p => Assert.NotNull(faults.ReachedAt(p.Place)));
    }
}
