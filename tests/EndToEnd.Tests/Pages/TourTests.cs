using System.Text.RegularExpressions;
using ClusterPanel.Core.Engine;
using ClusterPanel.EndToEnd.Tests.Fixtures;
using static Microsoft.Playwright.Assertions;

namespace ClusterPanel.EndToEnd.Tests;

/// <summary>Pictures of every page with a real cluster, for people to look at and for the manual.</summary>
[Slow]
public sealed class TourTests
{
    private static readonly CancellationToken None = CancellationToken.None;
    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(15);

    [Fact]
    public async Task Pages_EachLanguageThemeAndWidth_FitAndAreAccessible()
    {
        Assert.SkipWhen(Browser.Missing is not null, Browser.Missing ?? "");
        Assert.SkipWhen(PostgresServer.Programs is null, "needs PostgreSQL: apt-get install postgresql");
        var package = await RealPackage.AnyAsync("1.33");
        var nextPackage = RealPackage.Own is null ? await RealPackage.OfAsync("1.34") : null;
        await using var postgres = await PostgresServer.StartAsync(PostgresServer.Programs!);
        await using var scenario = await Scenario.BeginAsync(4, postgres.ConnectionString);
        await scenario.StopProcessWatchAsync();
        // The wizard schedules a backup at 02:00 in the browser's zone, which would keep the cluster busy.
        var (zone, offset) = TimeProvider.System.GetUtcNow().Hour < 12 ? ("Asia/Shanghai", "UTC+8") : ("America/Phoenix", "UTC-7");
        await using var browser = await Browser.OpenAsync(scenario.Panel.Address, zone);
        var (page, camera, backend) = (browser.Page, new PageCamera(browser), scenario.Backend);
        var manual = new ManualPictures(scenario, browser, camera);
        await camera.ResizeAsync(1366);
        await VisitAsync("", ("/setup", "/setup"));
        await camera.PictureAsync("setup");
        await browser.MakeAdministratorAsync(scenario.Panel.SetupCode!);
        var hosts = await scenario.AddHostsAsync(await scenario.RootPasswordAsync());
        await backend.Packages.RegisterAsync(package, None);
        await manual.BeforeTheClusterAsync();

        await WizardAsync(browser, camera);
        var creation = (await backend.Journal.ListAsync(null, 1, None))[0];
        await scenario.UntilAsync(creation, (_, attempts) => attempts.Count(a => a.Stage == "join-control-plane") > 1, Limit);
        await Expect(page.GetByText("Join masters on h3")).ToBeVisibleAsync();
        await camera.InBothLanguagesAsync(() => camera.PictureAsync("deployment"));
        await camera.InBothLanguagesAsync(() => camera.LookAsync("running"));
        await scenario.EndsAsync(creation, DeploymentStatus.Succeeded, Limit);
        await Expect(page.GetByText("recovery key").First).ToBeVisibleAsync();
        await camera.PictureAsync("created");
        Assert.NotNull((await backend.Backups.GetScheduleAsync(creation.ClusterId, None)).DueAt);

        var cluster = $"/clusters/{creation.ClusterId}";
        var backup = await manual.OfHealthyClusterAsync(cluster);
        if (nextPackage is not null)
        {
            await manual.OfKubernetes133Async(cluster, nextPackage);
        }

        var routes = PageRoutes.Of(creation.ClusterId, hosts[1].Id, creation.Id, backup);
        await VisitAsync("", [.. routes]);
        await page.GotoAsync("/manual/docs/first-cluster.zh-CN.md");
        await camera.LookAsync("manual");

        await manual.OfEditedNodeAsync(cluster);
        await page.GotoAsync(cluster);
        await Expect(page.Locator(".page-title")).ToContainTextAsync("Healthy", new() { Timeout = 180_000 });
        await Expect(page.Locator("main")).ToContainTextAsync(offset);
        await scenario.Lab.DoAsync("kill", "h2");
        await Expect(page.Locator(".page-title")).ToContainTextAsync("Degraded");
        await VisitAsync(
            "dead",
            [.. routes.Where(r => Regex.IsMatch(r.Route, @"^/(hosts.*|clusters(/[^/]+\}(/nodes|/history|.*/replace)?)?)?$"))]
        );
        await page.Context.ClearCookiesAsync();
        await VisitAsync("", ("/login", "/login"));

        browser.AssertClean();
        Assert.True(camera.Faults.Count == 0, string.Join('\n', camera.Faults));

        Task VisitAsync(string prefix, params (string Route, string Path)[] pages) =>
            camera.InBothLanguagesAsync(async () =>
            {
                foreach (var (route, path) in pages)
                {
                    await page.GotoAsync(path);
                    await camera.LookAsync($"{prefix}page{Regex.Replace(route, @"\{.*?\}", "id").Replace('/', '-')}");
                }
            });
    }

    // A change of the language reloads the page, which ends the approval of keys.
    [Theory]
    [InlineData("en")]
    [InlineData("zh-Hans")]
    public async Task EmptyPanel_WizardTakesHosts_FitsAndIsAccessible(string language)
    {
        Assert.SkipWhen(Browser.Missing is not null, Browser.Missing ?? "");
        await using var scenario = await Scenario.BeginAsync(2);
        await scenario.Backend.Packages.RegisterAsync(Scenario.Simulator!, None);
        await using var browser = await scenario.BrowseAsync();
        var (page, camera) = (browser.Page, new PageCamera(browser));
        var next = page.Locator("main .mud-button-filled-primary:enabled");
        await camera.ResizeAsync(1366);
        await browser.MakeAdministratorAsync(scenario.Panel.SetupCode!);
        if (language != "en")
        {
            await page.Locator(".language-switch").ClickAsync();
            await Expect(page.Locator($"html[lang={language}] h1")).ToBeVisibleAsync();
        }

        await camera.LookAsync("empty-home");
        await page.GotoAsync("/clusters/new");
        await page.Locator("main input").First.FillAsync("production");
        await next.ClickAsync();
        await page.Locator("main textarea").First.FillAsync(string.Join('\n', scenario.Lab.Hosts.Select(h => h.Address)));
        await page.Locator("main [type=password]").FillAsync(scenario.Password);
        await camera.LookAsync("wizard-hosts");
        await next.ClickAsync();
        await Expect(page.GetByText("SHA256:")).ToHaveCountAsync(2);
        await camera.LookAsync("wizard-keys");

        browser.AssertClean();
        Assert.True(camera.Faults.Count == 0, string.Join('\n', camera.Faults));
    }

    private static async Task WizardAsync(Browser browser, PageCamera camera)
    {
        var page = browser.Page;
        await page.GotoAsync("/clusters/new");
        await page.GetByLabel("Cluster name").FillAsync("production");
        await StepAsync("Next", "nodes");
        await Expect(page.Locator("dd.count")).ToHaveTextAsync(["3", "1"]);
        await StepAsync("Next", "network");
        await StepAsync("Run preflight", "preflight");
        await browser.AcceptWarningsAsync();
        await StepAsync("Review plan", "plan");
        await browser.OffersAsync("Create cluster");
        await browser.Button("Create cluster").ClickAsync();
        await Expect(page).ToHaveURLAsync(new Regex("/deployments/"));

        async Task StepAsync(string button, string step)
        {
            await browser.Button(button).ClickAsync();
            await Expect(page).ToHaveURLAsync(new Regex($"step={step}$"));
            await camera.InBothLanguagesAsync(async () =>
            {
                await Expect(page.Locator("main .mud-button-filled-primary:enabled, main [type=checkbox]").First).ToBeVisibleAsync();
                await camera.PictureAsync(step == "nodes" ? "wizard" : step);
                await camera.LookAsync($"wizard-{step}");
            });
        }
    }
}
