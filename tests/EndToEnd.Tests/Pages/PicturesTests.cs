using ClusterPanel.Core.Engine;
using ClusterPanel.EndToEnd.Tests.Fixtures;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace ClusterPanel.EndToEnd.Tests;

/// <summary>Follows the manual's tasks on a real cluster, and takes their pictures for <c>build/pictures</c>.</summary>
[Slow]
public sealed class PicturesTests
{
    private const string Flag = """
        apiVersion: kubeadm.k8s.io/v1beta4
        kind: ClusterConfiguration
        apiServer:
          extraArgs:
            - name: event-ttl
              value: 12h
        """;

    private static readonly CancellationToken None = CancellationToken.None;
    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(15);
    private static readonly LocatorAssertionsToBeVisibleOptions AfterAReading = new() { Timeout = 180_000 };

    [Fact]
    public async Task Manual_FirstTaskOfEachPage_HasTheButtonsThatItNames()
    {
        Assert.SkipWhen(Browser.Missing is not null, Browser.Missing ?? "");
        Assert.SkipWhen(PostgresServer.Programs is null, "needs PostgreSQL: apt-get install postgresql");
        var (package, next) = (await RealPackage.OfAsync("1.33"), await RealPackage.OfAsync("1.34"));
        await using var postgres = await PostgresServer.StartAsync(PostgresServer.Programs!);
        await using var scenario = await Scenario.BeginAsync(4, postgres.ConnectionString);
        await scenario.StopProcessWatchAsync();
        await using var browser = await Browser.OpenAsync(scenario.Panel.Address, TourTests.ZoneAtDaytime);
        var (page, camera, backend) = (browser.Page, new PageCamera(browser), scenario.Backend);
        await camera.ResizeAsync(1366);
        await PageAsync("setup", "/", browser.Button("Create administrator"));
        await browser.MakeAdministratorAsync(scenario.Panel.SetupCode!);
        await scenario.AddHostsAsync(await scenario.RootPasswordAsync());
        await backend.Packages.RegisterAsync(package, None);

        await DialogAsync("accounts", "Add account");
        await DialogAsync("notifications", "Add channel");
        await DialogAsync("tokens", "Create the first token");
        await DialogAsync("packages", "Register package");
        await PageAsync("build-package", "/packages/build", browser.Button("Build package"));

        await TourTests.WizardAsync(browser, camera, step => camera.PictureAsync(step == "nodes" ? "wizard" : step));
        var creation = (await backend.Journal.ListAsync(null, 1, None))[0];
        await scenario.UntilAsync(creation, (_, attempts) => attempts.Count(a => a.Stage == "join-control-plane") > 1, Limit);
        await camera.InBothLanguagesAsync(() => camera.PictureAsync("deployment"));
        await scenario.EndsAsync(creation, DeploymentStatus.Succeeded, Limit);
        await Expect(page.GetByText("recovery key").First).ToBeVisibleAsync();
        await camera.PictureAsync("created");
        Assert.NotNull((await backend.Backups.GetScheduleAsync(creation.ClusterId, None)).DueAt);

        var cluster = $"/clusters/{creation.ClusterId}";
        await backend.Backups.CreateRecoveryKeyAsync(None);
        await page.GotoAsync($"{cluster}/backups");
        await browser.Button("Back up now").ClickAsync();
        await page.WaitForURLAsync("**/deployments/*", new() { Timeout = AfterAReading.Timeout });
        await browser.FinishedAsync();
        var backup = (await backend.Journal.ListAsync(null, 1, None))[0];
        await PageAsync("backups", $"{cluster}/backups", browser.Button("Back up now"));
        await PageAsync("restore", $"{cluster}/backups/{backup.Id}/restore", browser.Button("Restore cluster"));
        await PageAsync("certificates", $"{cluster}/certificates", page.GetByText("h3").First);
        await PageAsync("free-etcd", $"{cluster}/etcd/free-space", browser.Button("Free space"));
        await PageAsync("settings", $"{cluster}/settings", browser.Button("Review plan"));
        await page.GetByRole(AriaRole.Textbox, new() { Name = "kubeadm configuration" }).FillAsync(Flag);
        await browser.Button("Review plan").ClickAsync();
        await ShowsAsync("kubeadm-configuration", page.GetByText("Restarts, in this order"));

        await page.GotoAsync(cluster);
        await Expect(page.Locator(".page-title")).ToContainTextAsync("Healthy");
        await camera.InBothLanguagesAsync(() => camera.PictureAsync("cluster"));
        await browser.Button("Download kubeconfig").ClickAsync();
        await ShowsAsync("kubeconfig", page.GetByText("API server address").First);
        await page.GotoAsync(cluster);
        await browser.Link("Cluster file").ClickAsync();
        await ShowsAsync("cluster-file", browser.Button("Compare"));
        await backend.Packages.RegisterAsync(next, None);
        await PageAsync("upgrade", $"{cluster}/upgrade", page.GetByText("Packages to build").First);

        await scenario.Lab.RunAsync("h4", "echo 'podPidsLimit: 4096' >> /var/lib/kubelet/config.yaml");
        await PageAsync("edit-by-hand", $"{cluster}/settings", page.GetByRole(AriaRole.Radiogroup).First);

        await scenario.Lab.RunAsync("h4", "sysctl net.ipv4.ip_forward=0");
        await PageAsync("degraded", cluster, page.GetByText("ip_forward").First);
        await PageAsync("diagnosis", $"{cluster}/diagnosis", page.GetByText("Warning events").First);
        browser.AssertClean();

        async Task DialogAsync(string name, string button)
        {
            await page.GotoAsync($"/{name}");
            await browser.Button(button).First.ClickAsync();
            await ShowsAsync(name, page.GetByRole(AriaRole.Dialog));
        }

        async Task PageAsync(string name, string path, ILocator expected)
        {
            await page.GotoAsync(path);
            await ShowsAsync(name, expected);
        }

        async Task ShowsAsync(string name, ILocator expected)
        {
            await Expect(expected).ToBeVisibleAsync(AfterAReading);
            await camera.PictureAsync(name);
        }
    }
}
