using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.EndToEnd.Tests.Fixtures;
using Microsoft.Playwright;

namespace ClusterPanel.EndToEnd.Tests;

/// <summary>While members change, the health and the pages say what is true.</summary>
[Slow]
public sealed class TruthfulHealthTests
{
    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(15);
    private static readonly CancellationToken None = CancellationToken.None;

    [Fact]
    public async Task Health_WhileNodesAreReplacedJoinAndLeave_TellsTheTruth()
    {
        await using var scenario = await Scenario.BeginAsync(5);
        using var api = await scenario.ApiAsync();
        var hosts = await scenario.AddHostsAsync(await scenario.RootPasswordAsync());
        var user = new Doctor(
            scenario,
            api,
            await UpgradeLab.CreateAsync(scenario, [.. hosts.Take(3)], 3, await RealPackage.OfAsync("1.34"))
        );
        await using var browser = await scenario.BrowseAsync();
        await browser.SignInAsync(scenario.AdministratorPassword);
        await user.IsHealthyAsync();

        await ReplaceDeadMasterAsync(scenario, user, browser, hosts[2], hosts[3]);
        await ShowsAsync(scenario, browser, new AddNodes(user.Id, [], [hosts[4].Id]), "joining");
        await StopRebuildAsync(scenario, user, hosts[4]);
        await ShowsAsync(scenario, browser, new RemoveNodes(user.Id, [], [hosts[4].Id], [], new()), "leaving");
        await SwitchDailyTestAsync(user, browser);
    }

    private static async Task ReplaceDeadMasterAsync(Scenario scenario, Doctor user, Browser browser, Host dead, Host successor)
    {
        await BadDayCase.JoinPermissions.RunAsync(scenario.Lab, "plant");
        await scenario.Lab.DoAsync("kill", dead.Name);
        await user.FindsAsync($"{dead.Name} does not respond", "Replace");

        var replacement = await scenario.StartAsync(new ReplaceMaster(user.Id, dead.Id, successor.Id, PoweredOff: true, new()));
        await scenario.UntilAsync(replacement, (d, attempts) => d.IsFinished || attempts.Any(a => a.Stage == "join-control-plane"), Limit);
        await BadDayOfPartsTests.ShootAsync(browser, $"/clusters/{user.Id}", "Degraded", "health-in-a-replacement");
        await scenario.EndsAsync(replacement, DeploymentStatus.Succeeded, Limit);
        await user.SucceedsAsync("doctor");

        var attempts = await scenario.Backend.Journal.ListAttemptsAsync(replacement.Id, None);
        var joinedAt = attempts.Last(a => a.Stage == "join-control-plane").EndedAt;
        var periods = await scenario.Backend.History.ListAsync(user.Id, replacement.CreatedAt, None);
        await user.NoteAsync(
            string.Join('\n', periods.Select(p => $"{p.From:T} {p.Level}: {string.Join(" | ", p.Findings.Select(f => f.Text))}"))
        );
        Assert.DoesNotContain(periods, p => p.Level == HealthLevel.Healthy && p.From > replacement.CreatedAt && p.From < joinedAt);
    }

    private static async Task ShowsAsync(Scenario scenario, Browser browser, ClusterChange change, string word)
    {
        var since = DateTimeOffset.UtcNow;
        await browser.Page.GotoAsync($"/clusters/{change.ClusterId}");
        var deployment = await scenario.StartAsync(change);

        await browser
            .Page.GetByRole(AriaRole.Table, new() { Name = "Load balancers" })
            .GetByText(word)
            .WaitForAsync(new() { Timeout = 120_000 });
        await browser.ShootAsync($"worker-{word}", whole: true);
        await Assertions.Expect(browser.Page.Locator(".error-text")).ToHaveCountAsync(0, new() { Timeout = 1000 });
        await browser.Page.GotoAsync("/about");
        await scenario.EndsAsync(deployment, DeploymentStatus.Succeeded, Limit);

        var periods = await scenario.Backend.History.ListAsync(change.ClusterId, since, None);
        Assert.All(periods.Where(p => p.From > since), period => Assert.Equal(HealthLevel.Healthy, period.Level));
    }

    private static async Task StopRebuildAsync(Scenario scenario, Doctor user, Host worker)
    {
        var rebuild = await scenario.StartAsync(new RebuildNode(user.Id, worker.Id, new()));
        await scenario.UntilAsync(rebuild, (d, attempts) => d.IsFinished || attempts.Any(a => a.Stage == "delete-node"), Limit);
        await scenario.Backend.Deployments.CancelAsync(rebuild.Id, None);
        await scenario.EndsAsync(rebuild, DeploymentStatus.Canceled, Limit);

        await user.FindsAsync($"has left .*{worker.Name} outside", "OpenDeployment");
        await user.HealsAsync();
        await user.SucceedsAsync("doctor");
    }

    private static async Task SwitchDailyTestAsync(Doctor user, Browser browser)
    {
        await user.SucceedsAsync("doctor", "--daily-test", "off");
        await browser.Page.GotoAsync($"/clusters/{user.Id}/test");
        await browser.Button("Test daily").ClickAsync();
        await Assertions.Expect(browser.Button("Stop testing daily")).ToBeVisibleAsync();
    }
}
