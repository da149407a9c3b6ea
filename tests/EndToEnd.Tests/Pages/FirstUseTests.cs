using System.Text.RegularExpressions;
using ClusterPanel.EndToEnd.Tests.Fixtures;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace ClusterPanel.EndToEnd.Tests;

/// <summary>
/// From the first sign-in to a cluster, in a panel without credentials, hosts and packages. The browser itself counts every press of the
/// mouse. Text goes only where the focus is, so a field costs a click unless the page has focused it. The count uses no Tab and no Enter.
/// </summary>
public sealed class FirstUseTests
{
    private const string CountClicks = "addEventListener('mousedown', () => localStorage.clicks = +(localStorage.clicks ?? 0) + 1, true)";

    [Fact]
    public async Task Mouse_WithReloadsAndBack_CreatesWithinTwelveClicks()
    {
        Assert.SkipWhen(Browser.Missing is not null, Browser.Missing ?? "");
        await using var scenario = await Scenario.BeginAsync(5);
        await using var browser = await scenario.BrowseAsync();

        var (page, hosts) = (browser.Page, scenario.Lab.Hosts);
        await SignInAsync(scenario, browser);
        await ClickAsync(browser.Link("Create cluster"));
        await TypeAsync(page.GetByLabel("Cluster name"), "first");
        await ClickAsync(browser.Button("Register package"));
        await TypeAsync(page.GetByLabel("Path of a package"), Scenario.Simulator!);
        await ClickAsync(browser.Button("Register"));
        await RegisteredAsync(page);
        await ClickAsync(browser.Button("Next"));

        // The draft has the list although its field was never left.
        await Expect(page.GetByLabel("Host list")).ToBeFocusedAsync();
        var before = await page.EvaluateAsync<int>("sessionStorage['cluster-draft'].length");
        await TypeAsync(page.GetByLabel("Host list"), string.Join('\n', hosts.Select(h => h.Address)));
        await Poll.UntilAsync(
            async () => await page.EvaluateAsync<int>("sessionStorage['cluster-draft'].length") > before + 40,
            "the list in the draft",
            TimeSpan.FromMinutes(1)
        );
        await page.ReloadAsync();
        await Expect(page.GetByLabel("Host list")).ToBeFocusedAsync();
        await ClickAsync(Password(page));
        await TypeAsync(Password(page), scenario.Password);
        await ClickAsync(browser.Button("Add and read keys"));
        var key = await scenario.Lab.RunAsync("h1", "ssh-keygen -lf /etc/ssh/ssh_host_ed25519_key.pub");
        await Expect(page.GetByText(key.Split(' ')[1]).First).ToBeInViewportAsync();
        await ClickAsync(browser.Button($"Approve all {hosts.Count}"));
        await ClickAsync(browser.Button("Next"));

        await Expect(browser.Button("Run preflight")).ToBeVisibleAsync();
        await Expect(page).ToHaveURLAsync(new Regex("step=network$"));
        await Expect(page.Locator("main").Locator("input, select, textarea")).ToHaveCountAsync(0);
        await page.GoBackAsync();
        await Expect(page.Locator("dd.count")).ToHaveTextAsync(["3", "2"]);
        await page.GoForwardAsync();
        await ClickAsync(browser.Button("Run preflight"));
        await browser.AcceptWarningsAsync();
        await ClickAsync(browser.Button("Review plan"));
        await Expect(page).ToHaveURLAsync(new Regex("step=plan$"));
        await page.ReloadAsync();

        // Preflight runs again, and a busy lab may get a warning that it did not have. That click is the reload's.
        var warning = page.GetByRole(AriaRole.Checkbox, new() { Name = "I accept these warnings", Checked = false });
        await Expect(browser.Button("Create cluster").Or(warning)).ToBeVisibleAsync(new() { Timeout = 120_000 });
        if (await warning.IsVisibleAsync())
        {
            await warning.PressAsync("Space");
        }

        await ClickAsync(browser.Button("Create cluster"));
        await Expect(page).ToHaveURLAsync(new Regex("/deployments/"));

        // Eleven if preflight has no warnings to accept.
        var clicks = await ClicksAsync(page);
        await File.WriteAllTextAsync(
            Path.Combine(Repository.Output, "first-use-clicks.txt"),
            $"{clicks}\n",
            TestContext.Current.CancellationToken
        );
        Assert.InRange(clicks, 11, 12);

        browser.AssertClean();
    }

    [Fact]
    [Slow]
    public async Task Keyboard_WithAWrongPasswordAtFirst_CreatesAClusterAndPlansANewNode()
    {
        Assert.SkipWhen(Browser.Missing is not null, Browser.Missing ?? "");
        await using var scenario = await Scenario.BeginAsync(3);
        await using var browser = await scenario.BrowseAsync();
        var (page, hosts) = (browser.Page, scenario.Lab.Hosts);
        await SignInAsync(scenario, browser);

        await LookAsync(browser, "home", browser.Link("Create cluster"));
        await PressAsync(browser.Link("Create cluster"));
        await TypeAsync(page.GetByLabel("Cluster name"), "first");
        await LookAsync(browser, "name", browser.Button("Next"));
        await PressAsync(browser.Button("Register package"));
        await TypeAsync(page.GetByLabel("Path of a package"), Scenario.Simulator!);
        await PressAsync(browser.Button("Register"));
        await RegisteredAsync(page);
        await PressAsync(page.GetByLabel("Cluster name"));

        await TypeAsync(page.GetByLabel("Host list"), $"{hosts[0].Address}\n{hosts[1].Address}");
        await LookAsync(browser, "hosts", browser.Button("Add and read keys"));
        await SubmitPasswordAsync(page, "not the password");
        await LookAsync(browser, "keys", browser.Button("Approve all 2"));
        await PressAsync(browser.Button("Approve all 2"));
        await Expect(page.GetByText("0 of 2 done, 2 failed")).ToBeVisibleAsync();
        await PressAsync(browser.Button("Change list or credential"));
        await Expect(page.GetByLabel("Host list")).ToBeFocusedAsync();
        await SubmitPasswordAsync(page, scenario.Password);
        await PressAsync(browser.Button("Approve all 2"));
        await LookAsync(browser, "roles", browser.Button("Next"));

        foreach (var language in (string[])["zh-Hans", "en"])
        {
            await PressAsync(page.Locator(".language-switch"));
            await Expect(page.Locator($"html[lang={language}] dd.count")).ToHaveTextAsync(["1", "1"]);
        }

        await PressAsync(browser.Button("Next"));
        await LookAsync(browser, "network", browser.Button("Run preflight"));
        await PressAsync(browser.Button("Run preflight"));
        await AcceptByKeyboardAsync(browser);
        await PressAsync(browser.Button("Review plan"));
        await LookAsync(browser, "plan", browser.Button("Create cluster"));
        await PressAsync(browser.Button("Create cluster"));
        await browser.FinishedAsync();

        await PressAsync(page.GetByRole(AriaRole.Link, new() { Name = "Open cluster" }));
        await PressAsync(browser.Link("Add nodes").First);
        await TypeAsync(page.GetByLabel("Host list"), hosts[2].Address);
        await PressAsync(browser.Button("Add and read keys"));
        await PressAsync(browser.Button("Approve all 1"));
        await PressAsync(browser.Button("Run preflight"));
        await AcceptByKeyboardAsync(browser);
        await LookAsync(browser, "add-nodes", browser.Button("Add nodes"));
        Assert.Equal(0, await ClicksAsync(page));
        browser.AssertClean();
    }

    private static async Task SignInAsync(Scenario scenario, Browser browser)
    {
        await browser.Page.SetViewportSizeAsync(1366, 800);
        await browser.Page.AddInitScriptAsync(CountClicks);
        await browser.MakeAdministratorAsync(scenario.Panel.SetupCode!);
        await browser.Page.EvaluateAsync("localStorage.clicks = 0");
    }

    private static Task<int> ClicksAsync(IPage page) => page.EvaluateAsync<int>("+localStorage.clicks");

    private static ILocator Password(IPage page) => page.GetByLabel("Password", new() { Exact = true });

    private static async Task RegisteredAsync(IPage page)
    {
        await Expect(page.GetByLabel("Chosen package")).ToBeVisibleAsync(new() { Timeout = 180_000 });
        await Expect(page.GetByRole(AriaRole.Dialog)).ToHaveCountAsync(0);
    }

    // Playwright would scroll to it.
    private static async Task ClickAsync(ILocator target)
    {
        await Expect(target).ToBeInViewportAsync();
        await target.ClickAsync();
    }

    // Pastes, so that the page gets the whole text in one event.
    private static async Task TypeAsync(ILocator field, string text)
    {
        await Expect(field).ToBeFocusedAsync();
        await field.Page.Context.GrantPermissionsAsync(["clipboard-write"]);
        await field.Page.EvaluateAsync("text => navigator.clipboard.writeText(text)", text);
        await field.Page.Keyboard.PressAsync("Control+V");
    }

    private static async Task PressAsync(ILocator target, string key = "Enter")
    {
        await Expect(target).ToBeEnabledAsync();
        for (var tabs = 0; !await target.EvaluateAsync<bool>("e => e === document.activeElement"); tabs++)
        {
            Assert.True(tabs < 100, $"Tab does not reach {target}.");
            await target.Page.Keyboard.PressAsync("Tab");
        }

        await target.Page.Keyboard.PressAsync(key);
    }

    private static async Task SubmitPasswordAsync(IPage page, string password)
    {
        await PressAsync(Password(page), "End");
        await TypeAsync(Password(page), password);
        await page.Keyboard.PressAsync("Enter");
    }

    private static async Task AcceptByKeyboardAsync(Browser browser)
    {
        await Expect(browser.Button("Check again")).ToBeEnabledAsync(new() { Timeout = 120_000 });
        if (browser.Page.GetByLabel("I accept these warnings") is var accept && await accept.CountAsync() > 0)
        {
            await PressAsync(accept, "Space");
        }
    }

    private static async Task LookAsync(Browser browser, string name, ILocator mainButton)
    {
        await Expect(mainButton).ToBeEnabledAsync();
        foreach (var width in (int[])[390, 1366])
        {
            await browser.Page.SetViewportSizeAsync(width, 800);
            await Expect(browser.Page.Locator(width == 390 ? ".mud-drawer--closed" : ".mud-drawer--open")).ToBeAttachedAsync();
            await browser.ShootAsync($"first-use-{name}-{width}");
            await Expect(mainButton).ToBeInViewportAsync();
        }

        Assert.Equal("", string.Join('\n', await browser.FaultsForReadersAsync()));
    }
}
