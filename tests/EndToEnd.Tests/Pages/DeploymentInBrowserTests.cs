using System.Text.RegularExpressions;
using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Engine;
using ClusterPanel.EndToEnd.Tests.Fixtures;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace ClusterPanel.EndToEnd.Tests;

[Slow]
public sealed class DeploymentInBrowserTests
{
    private const string Marked = ".log-line[aria-current]";

    // The text of the line at the top of the log, once there is one.
    private const string TopLine = """
        () => {
          const box = document.querySelector('.log').getBoundingClientRect();
          return document.elementFromPoint(box.x + 50, box.y + 30).closest('.log-line')?.lastElementChild.textContent;
        }
        """;

    private readonly List<string> _faults = [];

    [Fact]
    public async Task Creation_FailsAndIsRetried_IsReadInTwoLanguages()
    {
        Assert.SkipWhen(Browser.Missing is not null, Browser.Missing ?? "");
        await using var scenario = await Scenario.BeginAsync(3);
        var hosts = await scenario.AddHostsAsync(await scenario.RootPasswordAsync());
        await scenario.Lab.SetFaultAsync("h1", "init: print=30000");
        await scenario.Lab.SetFaultAsync("h2", "join: fail");
        await scenario.Lab.SetFaultAsync("h3", "init: slow=120");
        var request = await scenario.RequestAsync([hosts[0], hosts[1]], 1, Scenario.Simulator!);
        var deployment = await scenario.StartAsync(request);
        await using var browser = await scenario.BrowseAsync();
        var page = browser.Page;
        await browser.MakeAdministratorAsync(scenario.Panel.SetupCode!);
        await page.SetViewportSizeAsync(1366, 800);
        await page.GotoAsync($"/deployments/{deployment.Id}");
        var chinese = await page.Context.Browser!.NewPageAsync(
            new()
            {
                Locale = "zh-CN",
                TimezoneId = "Asia/Shanghai",
                StorageState = await page.Context.StorageStateAsync(),
                ReducedMotion = ReducedMotion.Reduce,
            }
        );
        await chinese.GotoAsync(page.Url);

        await scenario.EndsAsync(deployment, DeploymentStatus.Failed, TimeSpan.FromMinutes(6));
        await Expect(page.Locator(Marked)).ToContainTextAsync(": failed.");
        await LookAsync(browser, "failed");
        await browser.Button("Show in log").ClickAsync();
        await Expect(page).ToHaveURLAsync(new Regex("host=h2&stage=join-worker&line="));
        await Expect(page.Locator(Marked)).ToBeInViewportAsync();

        await scenario.Lab.RunAsync("h2", "rm /etc/simulator/faults");
        await browser.Button("Retry").ClickAsync();
        await Expect(page.GetByText("kubectl --kubeconfig first.kubeconfig get nodes")).ToBeVisibleAsync(new() { Timeout = 240_000 });
        await Expect(page.GetByText("The deployment has ended: Succeeded.")).ToBeInViewportAsync();
        await LookAsync(browser, "finished");
        await chinese.ScreenshotAsync(new() { Path = Path.Combine(Repository.Output, "deployment-chinese.png") });
        await Expect(chinese.Locator(".log-line:nth-last-child(2) > :last-child").Last).ToContainTextAsync("集群");
        await Expect(chinese.Locator(".log-panel")).ToContainTextAsync("Asia/Shanghai");
        await chinese.CloseAsync();
        await UseTheLogAsync(browser);

        var second = await scenario.StartAsync(
            new ClusterRequest
            {
                PackageId = request.PackageId,
                Name = "second",
                MasterHostIds = [hosts[2].Id],
                WorkerHostIds = [],
            }
        );
        await page.GotoAsync($"/deployments/{second.Id}");
        await Expect(page.Locator(".time-left")).ToContainTextAsync("About");
        await Expect(browser.Link("Run kubeadm init on h3")).ToBeVisibleAsync();
        await LookAsync(browser, "running");
        Assert.True(_faults.Count == 0, string.Join('\n', _faults));
        browser.AssertClean();
    }

    private static async Task UseTheLogAsync(Browser browser)
    {
        var (page, log) = (browser.Page, browser.Page.Locator(".log"));
        await page.GotoAsync(page.Url + "?line=9000");
        await Expect(page.Locator(Marked)).ToBeInViewportAsync();

        // Far beyond the rendered lines.
        await log.EvaluateAsync("log => log.scrollTop -= 20000");
        var top = await (await page.WaitForFunctionAsync(TopLine)).JsonValueAsync<string>();
        await browser.Button("Load newer lines").ClickAsync();
        await page.GetByLabel("Wrap lines").UncheckAsync();
        await Expect(page.Locator(".log.wrapped")).ToHaveCountAsync(0);
        Assert.Equal(top, await page.EvaluateAsync<string>(TopLine));

        await log.PressAsync("Enter");
        await page.Keyboard.PressAsync("ArrowDown");
        await page.Keyboard.PressAsync("Enter");
        await Expect(page.Locator(Marked)).ToBeInViewportAsync();
        await page.Context.GrantPermissionsAsync(["clipboard-read", "clipboard-write"]);
        await browser.Button("Copy link").ClickAsync();
        await Expect(page.GetByText("Copied.")).ToBeVisibleAsync();
        Assert.Equal(page.Url, await page.EvaluateAsync<string>("navigator.clipboard.readText()"));

        await page.GetByLabel("Follow").CheckAsync();
        await Expect(page.GetByText("The deployment has ended: Succeeded.")).ToBeInViewportAsync();
        await browser.Button("Full screen").ClickAsync();
        await Expect(browser.Button("Exit full screen")).ToBeVisibleAsync();
        await browser.ShootAsync("deployment-full-screen");
        await browser.Button("Exit full screen").ClickAsync();

        await page.Locator("summary", new() { HasText = "Prepare hosts" }).ClickAsync();
        await page.Locator(".phases a", new() { HasText = "Disable swap" }).ClickAsync();
        await Expect(log.GetByText("Disable swap: done.")).ToHaveCountAsync(2);
        await log.GetByRole(AriaRole.Link, new() { Name = "h2" }).Last.ClickAsync();
        await Expect(log.GetByText("Disable swap: done.")).ToHaveCountAsync(1);
        await browser.Button("Stages and hosts").ClickAsync();
        await Expect(browser.Button("h1")).ToBeVisibleAsync();
        await browser.ShootAsync("deployment-details", whole: true);
    }

    private async Task LookAsync(Browser browser, string state)
    {
        await Expect(browser.Page.Locator(".log")).ToBeInViewportAsync(new() { Ratio = 0.8f });
        await browser.ShootInBothThemesAsync($"deployment-{state}", async () => _faults.AddRange(await browser.FaultsForReadersAsync()));
        await browser.Page.SetViewportSizeAsync(390, 800);
        await browser.ShootAsync($"deployment-{state}-phone", whole: true);
        await browser.Page.SetViewportSizeAsync(1366, 800);
    }
}
