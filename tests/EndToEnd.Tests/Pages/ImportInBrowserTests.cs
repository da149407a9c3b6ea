using System.Text;
using ClusterPanel.EndToEnd.Tests.Fixtures;
using Microsoft.Playwright;

namespace ClusterPanel.EndToEnd.Tests;

[Slow]
public sealed class ImportInBrowserTests
{
    [Fact]
    public async Task FilesOfOtherInstallers_ChosenAndPasted_FillInTheWizard()
    {
        Assert.SkipWhen(Browser.Missing is not null, Browser.Missing ?? "");
        await using var scenario = await Scenario.BeginAsync(2);
        await using var browser = await scenario.BrowseAsync();
        var (page, hosts) = (browser.Page, scenario.Lab.Hosts);
        await scenario.RootPasswordAsync();
        await browser.MakeAdministratorAsync(scenario.Panel.SetupCode!);
        await browser.RegisterPackageAsync(Scenario.Simulator!);

        // The scenario searches everything that the browser receives for this password.
        var config = $"masters:\r\n- {hosts[0].Address}:22\r\nuser: root\r\npasswd: {scenario.Password}\r\npodcidr: 10.8.0.0/16\r\n";
        await page.GotoAsync("/hosts");
        await browser.Button("Add the first hosts").ClickAsync();
        await page.Locator("#host-file")
            .SetInputFilesAsync(
                new FilePayload
                {
                    Name = "config.yaml",
                    MimeType = "text/yaml",
                    Buffer = Encoding.Unicode.GetBytes("\ufeff" + config),
                }
            );
        await Assertions.Expect(page.GetByLabel("Host list")).Not.ToBeEmptyAsync();
        await browser.ShootAsync("import-1-list");
        await AddAsync(browser);
        await Assertions.Expect(browser.Button("Create this cluster")).ToBeVisibleAsync();
        await browser.ShootAsync("import-2-hosts");
        await browser.Button("Create this cluster").ClickAsync();
        await page.GetByLabel("Cluster name").FillAsync("imported");
        await browser.Button("Next").ClickAsync();
        await Assertions.Expect(page.Locator("dd.count")).ToHaveTextAsync(["1", "0"]);

        var field = page.GetByLabel("Addresses, ranges or names");
        var unclosed = $"[kube_node]\nh2 ansible_host={hosts[1].Address} ansible_password='{scenario.Password}";
        await field.FillAsync(unclosed);
        await browser.Button("Use listed roles").ClickAsync();
        await Assertions.Expect(page.GetByText("Line 2: in an Ansible inventory")).ToBeVisibleAsync();
        await field.FillAsync(unclosed + "'");
        await browser.Button("Use listed roles").ClickAsync();
        await browser.Button("Add this host").ClickAsync();
        await Assertions.Expect(page.GetByLabel("Credential", new() { Exact = true })).Not.ToHaveValueAsync("");
        await browser.Button("Add and read keys").ClickAsync();
        await browser.Button("Approve all 1").ClickAsync();
        await Assertions.Expect(page.Locator("dd.count")).ToHaveTextAsync(["1", "1"]);
        await browser.ShootAsync("import-3-roles");
        await browser.Button("Next").ClickAsync();
        await browser.Button("Change network and certificates").ClickAsync();
        await Assertions.Expect(page.GetByLabel("Pod CIDR")).ToHaveValueAsync("10.8.0.0/16");
        browser.AssertClean();
    }

    private static async Task AddAsync(Browser browser)
    {
        await browser.Button("Add and read keys").ClickAsync();
        await browser.Button("Approve all 1").ClickAsync();
        await Assertions.Expect(browser.Page.GetByText("1 of 1 done")).ToBeVisibleAsync();
        await browser.Button("Close").Last.ClickAsync();
    }
}
