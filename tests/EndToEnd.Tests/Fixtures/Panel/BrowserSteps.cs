using System.Text.RegularExpressions;
using Microsoft.Playwright;

namespace ClusterPanel.EndToEnd.Tests.Fixtures;

/// <summary>What an operator does in the browser. Changes of a cluster begin and end on its page.</summary>
internal static class BrowserSteps
{
    public static async Task AddHostsAsync(this Browser browser, IReadOnlyList<(string Name, string Address)> hosts)
    {
        var page = browser.Page;
        await page.GotoAsync("/hosts");
        await browser.Button("Add the first hosts").ClickAsync();
        await page.GetByLabel("Host list").FillAsync(string.Join('\n', hosts.Select(h => $"{h.Name} {h.Address}")));
        await page.GetByLabel("Credential", new() { Exact = true }).SelectOptionAsync(new SelectOptionValue { Index = 1 });
        await browser.Button("Add and read keys").ClickAsync();
        await Assertions.Expect(browser.Button($"Approve all {hosts.Count}")).ToBeEnabledAsync();
        await browser.ShootAsync("approve-keys");
        await browser.Button($"Approve all {hosts.Count}").ClickAsync();
        await Assertions.Expect(page.GetByText($"{hosts.Count} of {hosts.Count} done")).ToBeVisibleAsync();
        await browser.Button("Close").Last.ClickAsync();
        await Assertions.Expect(page.GetByText("Debian GNU/Linux").Nth(hosts.Count - 1)).ToBeVisibleAsync();
        await browser.ShootAsync("hosts");
    }

    public static async Task RegisterPackageAsync(this Browser browser, string path)
    {
        var page = browser.Page;
        await page.GotoAsync("/packages");
        await browser.Button("Register the first package").ClickAsync();
        await page.GetByLabel("Path of a package").FillAsync(path);
        await browser.Button("Register").ClickAsync();
        await Assertions.Expect(page.GetByRole(AriaRole.Dialog)).ToHaveCountAsync(0, new() { Timeout = 180_000 });
        await browser.ShootAsync("packages");
    }

    public static async Task StartCreationAsync(
        this Browser browser,
        string name,
        string[] masters,
        string[] workers,
        string? addOn = null,
        bool encrypts = true,
        (string Api, string Gateway)? addresses = null
    )
    {
        var page = browser.Page;
        await page.GotoAsync("/clusters/new");
        await page.GetByLabel("Cluster name").FillAsync(name);
        await page.GetByLabel("Package", new() { Exact = true }).SelectOptionAsync(new SelectOptionValue { Index = 1 });
        if (addOn is not null)
        {
            await page.GetByLabel(addOn).CheckAsync();
        }

        await browser.ShootAsync("wizard-1-basics");
        await browser.Button("Next").ClickAsync();
        await browser.Button("Clear").ClickAsync();
        await Assertions.Expect(page.Locator("dd.count")).ToHaveTextAsync(["0", "0"]);
        foreach (var host in masters.Concat(workers))
        {
            await browser.ChooseRoleAsync(host, masters.Contains(host) ? "Master" : "Worker");
        }

        await browser.ShootAsync("wizard-2-nodes");
        await browser.Button("Next").ClickAsync();
        await Assertions.Expect(browser.Button("Change network and certificates")).ToBeVisibleAsync();
        if (!encrypts)
        {
            await page.Locator("[aria-label^=Encryption] .disclosure").ClickAsync();
            await page.GetByLabel("Encrypt Secrets in etcd").UncheckAsync();
        }

        if (addresses is var (api, gateway))
        {
            await browser.EnterAsync("Floating IP", api);
            await browser.EnterAsync("Gateway IP", gateway);
        }

        await browser.ShootAsync("wizard-3-network");
        await browser.Button("Run preflight").ClickAsync();
        await browser.AcceptWarningsAsync();
        await Assertions.Expect(browser.Button("Review plan")).ToBeEnabledAsync(new() { Timeout = 120_000 });
        await browser.ShootAsync("wizard-4-preflight");
        await browser.Button("Review plan").ClickAsync();
        await Assertions.Expect(browser.Button("Create cluster")).ToBeEnabledAsync();
        await browser.ShootAsync("wizard-5-plan");
        await browser.Button("Create cluster").ClickAsync();
        await Assertions.Expect(page).ToHaveURLAsync(new Regex("/deployments/"));
    }

    /// <summary>Fills a text field, and leaves it.</summary>
    public static async Task EnterAsync(this Browser browser, string label, string text)
    {
        var field = browser.Page.GetByRole(AriaRole.Textbox, new() { Name = label });
        await field.FillAsync(text);
        await field.PressAsync("Tab");
    }

    /// <summary>Adds nodes, which are given as addresses, ranges or names.</summary>
    public static async Task AddNodesAsync(this Browser browser, string roles, string addresses)
    {
        await browser.Link("Add nodes").First.ClickAsync();
        await browser.Page.GetByLabel("Addresses, ranges or names").FillAsync(addresses);
        await browser.Button($"Use as {roles}").ClickAsync();
        await browser.Button("Run preflight").ClickAsync();
        await browser.AcceptWarningsAsync();
        await browser.OffersAsync("Add nodes");
        await browser.Button("Add nodes").ClickAsync();
        await browser.OpenClusterWhenFinishedAsync();
    }

    public static async Task RemoveNodesAsync(this Browser browser, string cluster, string[] hosts, bool poweredOff = false)
    {
        await browser.Link("Remove nodes").First.ClickAsync();
        foreach (var host in hosts)
        {
            await browser.Page.GetByLabel($"Remove {host}").And(browser.Page.GetByRole(AriaRole.Checkbox)).CheckAsync();
            if (poweredOff)
            {
                await browser.Page.GetByLabel($"{host} is powered off").CheckAsync();
            }
        }

        await Assertions.Expect(browser.Page.GetByText("reachable, will be cleaned")).ToHaveCountAsync(poweredOff ? 0 : hosts.Length);
        await browser.ConfirmAsync(cluster, "Remove nodes");
        await browser.OpenClusterWhenFinishedAsync();
    }

    public static async Task ConfirmAsync(this Browser browser, string cluster, string action)
    {
        await browser.OffersAsync(action);
        await browser.Page.GetByLabel($"Type {cluster} to confirm").FillAsync(cluster);
        await browser.Button(action).ClickAsync();
        await Assertions.Expect(browser.Page).ToHaveURLAsync(new Regex("/deployments/"));
    }

    /// <summary>Waits on a deployment's page for its end, and asserts that it has succeeded.</summary>
    public static async Task FinishedAsync(this Browser browser)
    {
        var page = browser.Page;
        var succeeded = page.GetByText("Finished and verified");

        // A start that was refused, and a deployment that has failed or was stopped.
        var problem = page.Locator(".notice[role=alert]").Or(browser.Button("Resume")).Or(browser.Button("Retry"));
        await Assertions.Expect(succeeded.Or(problem).First).ToBeVisibleAsync(new() { Timeout = 15 * 60_000 });
        Assert.True(
            await succeeded.IsVisibleAsync(),
            $"{string.Join('\n', await page.GetByRole(AriaRole.Alert).AllInnerTextsAsync())}\n{await page.InnerTextAsync("body")}"
        );
    }

    public static async Task OpenClusterWhenFinishedAsync(this Browser browser)
    {
        await browser.FinishedAsync();
        await browser.Page.GetByRole(AriaRole.Link, new() { Name = "Open cluster" }).ClickAsync();
        // Both pages offer the kubeconfig.
        await Assertions.Expect(browser.Page.Locator(".log-panel")).ToHaveCountAsync(0);
    }

    /// <summary>Waits until a change can be started. A failure has the page's reasons, because CI keeps no screenshot.</summary>
    public static async Task OffersAsync(this Browser browser, string action)
    {
        try
        {
            await Assertions.Expect(browser.Button(action)).ToBeEnabledAsync();
        }
        catch (PlaywrightException)
        {
            var reasons = browser.Page.Locator("[role=alert], [role=status], table[aria-label='Issues to fix'] tbody tr");
            Assert.Fail($"No {action}: {string.Join(" | ", await reasons.AllInnerTextsAsync()).ReplaceLineEndings(" ")}");
        }
    }

    public static async Task OpenTabAsync(this Browser browser, string name)
    {
        var tab = browser.Page.GetByRole(AriaRole.Navigation, new() { Name = "Pages of the cluster" }).GetByText(name);
        await tab.ClickAsync();
        await Assertions.Expect(tab).ToHaveAttributeAsync("aria-current", "page");
    }

    public static async Task ChooseForNodeAsync(this Browser browser, string node, string action)
    {
        await browser.Button($"Actions for {node}").ClickAsync();
        await browser.Page.Locator(".mud-menu-item").GetByText(action, new() { Exact = true }).ClickAsync();
    }

    public static Task ShowsReadyAsync(this Browser browser, int nodes) =>
        Assertions.Expect(browser.Page.GetByText($"{nodes} of {nodes} ready")).ToBeVisibleAsync();
}
