using System.Text.RegularExpressions;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.EndToEnd.Tests.Fixtures;
using Microsoft.Playwright;

namespace ClusterPanel.EndToEnd.Tests;

[Slow]
public sealed class ClusterTabsTests
{
    private readonly List<string> _faults = [];

    [Fact]
    public async Task Tabs_HostsAddedByAddress_ShowAndChangeTheirNodesByOneName()
    {
        var missing = Browser.Missing;
        Assert.SkipWhen(missing is not null, missing ?? "");
        await using var scenario = await Scenario.BeginAsync(3);
        var added = await scenario.Backend.Hosts.AddAsync(
            [.. scenario.Lab.Hosts.Select(h => new NewHost(HostList.NameOf(h.Address), h.Address))],
            (await scenario.RootPasswordAsync()).Id,
            null,
            TestContext.Current.CancellationToken
        );
        var hosts = await Task.WhenAll(added.Select(scenario.ApproveAsync));
        Assert.Equal(["h1", "h2", "h3"], hosts.Select(h => h.Name));
        var creation = await scenario.StartAsync(await scenario.RequestAsync(hosts, 1, Scenario.Simulator!));
        await using var browser = await scenario.BrowseAsync();
        var page = browser.Page;
        using var api = await scenario.ApiAsync();
        await browser.SignInAsync(scenario.AdministratorPassword);
        await scenario.EndsAsync(creation, DeploymentStatus.Succeeded, TimeSpan.FromMinutes(8));

        // Programs know a host by the name that it had when they added it.
        var log = $"api/v1/deployments/{creation.Id}/logs?take=1&host={added[1].Name}";
        Assert.Contains("\"host\":\"h2\"", await api.GetStringAsync(log, TestContext.Current.CancellationToken), StringComparison.Ordinal);

        await page.GotoAsync("/clusters");
        await Assertions.Expect(page.Locator("a[href$='/certificates']")).ToHaveTextAsync(new Regex("^2[0-9-]{9}$"));
        await browser.Link("first").ClickAsync();
        await browser.ShowsReadyAsync(3);
        foreach (var tab in (string[])["Overview", "Settings", "Backups", "History"])
        {
            await browser.OpenTabAsync(tab);
            await LookAsync(browser, tab);
        }

        await browser.OpenTabAsync("Certificates");
        await page.Locator(".disclosure", new() { HasText = "h2" }).ClickAsync();
        await LookAsync(browser, "Certificates");
        await page.Locator(".disclosure", new() { HasText = "h1" }).ClickAsync();
        await Assertions.Expect(browser.Link("Renew /etc/kubernetes/scheduler.conf of h1")).ToBeVisibleAsync();
        await ChangeNodesAsync(browser);
        Assert.True(_faults.Count == 0, string.Join('\n', _faults.Distinct()));
        browser.AssertClean();
    }

    private async Task ChangeNodesAsync(Browser browser)
    {
        var page = browser.Page;
        await browser.OpenTabAsync("Nodes");
        await page.GetByLabel("Filter nodes").PressSequentiallyAsync("h v1.");
        await page.GetByLabel("Filter by role").SelectOptionAsync("worker");
        await browser.Button("Role").ClickAsync();
        await Assertions.Expect(page.Locator("tbody strong")).ToHaveTextAsync(["h3", "h2"]);
        await page.GetByLabel("Select all nodes").CheckAsync();
        await Assertions.Expect(page).ToHaveURLAsync(new Regex("selected="));
        await page.ReloadAsync();
        await Assertions.Expect(page.GetByLabel("Filter nodes")).ToHaveValueAsync("h v1.");
        await browser.Button("Cordon").ClickAsync();
        await page.GetByRole(AriaRole.Dialog).GetByRole(AriaRole.Button, new() { Name = "Cordon" }).ClickAsync();
        await Assertions.Expect(page.GetByText("Ready, cordoned")).ToHaveCountAsync(2);
        await LookAsync(browser, "Nodes");

        await browser.ChooseForNodeAsync("h2", "Uncordon");
        await page.GetByRole(AriaRole.Dialog).GetByRole(AriaRole.Button, new() { Name = "Uncordon" }).ClickAsync();
        await Assertions.Expect(page.GetByText("Ready, cordoned")).ToHaveCountAsync(1);
        await browser.Link("Remove").ClickAsync();
        await Assertions.Expect(page.GetByText("reachable, will be cleaned")).ToHaveCountAsync(2);
        await page.GoBackAsync();

        await browser.Button("Actions for h3").PressAsync("Enter");
        await Assertions.Expect(page.Locator(".mud-menu-item").First).ToBeFocusedAsync();
        await browser.ShootAsync("tab-menu");
        _faults.AddRange(await browser.FaultsForReadersAsync());
        await page.Keyboard.PressAsync("ArrowUp");
        await Assertions.Expect(page.Locator(".mud-menu-item").Last).ToBeFocusedAsync();
        await page.Keyboard.PressAsync("Enter");
        await Assertions.Expect(page.GetByRole(AriaRole.Checkbox, new() { Name = "Remove h3" })).ToBeCheckedAsync();
    }

    private async Task LookAsync(Browser browser, string tab)
    {
        foreach (var (width, theme, other) in new[] { (390, "dark", "light"), (1366, "light", "dark") })
        {
            await browser.Page.SetViewportSizeAsync(width, 800);
            await browser.Button($"Use the {theme} theme").ClickAsync();
            await Assertions.Expect(browser.Button($"Use the {other} theme")).ToBeVisibleAsync();
            await browser.ShootAsync($"tab-{tab}-{width}", whole: true);
            _faults.AddRange(await browser.FaultsForReadersAsync());
            if (await browser.Page.EvaluateAsync<int>("document.documentElement.scrollWidth") > width)
            {
                _faults.Add($"{tab} is wider than {width} px.");
            }
        }

        await Assertions.Expect(browser.Page.Locator("main")).Not.ToContainTextAsync(new Regex("host-[0-9]|<none>"));
    }
}
