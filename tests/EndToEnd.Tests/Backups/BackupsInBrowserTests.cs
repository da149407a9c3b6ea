using System.Text.RegularExpressions;
using ClusterPanel.Core.Backups;
using ClusterPanel.EndToEnd.Tests.Fixtures;
using Microsoft.Playwright;

namespace ClusterPanel.EndToEnd.Tests;

[Slow]
public sealed class BackupsInBrowserTests
{
    [Fact]
    public async Task Pages_ScheduleToSftpThatFillsUp_AlarmRecoverDownloadImportAndRestore()
    {
        Assert.SkipWhen(Browser.Missing is not null, Browser.Missing ?? "");
        Assert.SkipWhen(PostgresServer.Programs is null, "needs PostgreSQL: apt-get install postgresql");
        await using var postgres = await PostgresServer.StartAsync(PostgresServer.Programs!);
        await using var scenario = await Scenario.BeginAsync(2, postgres.ConnectionString);
        var hosts = await scenario.AddHostsAsync(await scenario.RootPasswordAsync());
        var id = await UpgradeLab.CreateAsync(scenario, [hosts[0]], 1, await RealPackage.OfAsync("1.34"));
        await scenario.Lab.RunAsync("h1", $"{Life.Kubectl} create configmap kept");
        await scenario.Lab.RunAsync("h2", "mkdir /srv/backups && mount -t tmpfs -o size=100k,mode=777 tmpfs /srv/backups");
        await using var browser = await scenario.BrowseAsync();
        var page = browser.Page;
        await browser.MakeAdministratorAsync(scenario.Panel.SetupCode!);

        await browser.Link("Backups").ClickAsync();
        await browser.Button("Show the recovery key").ClickAsync();
        var key = await page.Locator(".copy pre").InnerTextAsync();
        await ShootAsync(browser, "backups-recovery-key");
        await browser.Button("I have saved it").ClickAsync();
        await AddTargetAsync(browser, scenario);

        await browser.Link("first").ClickAsync();
        await ScheduleAsync(browser, "* * * * *");
        await Assertions.Expect(page.GetByRole(AriaRole.Alert)).ToContainTextAsync("Its disk may be full", new() { Timeout = 180_000 });
        await ScheduleAsync(browser, BackupSchedule.Daily);
        await ShootAsync(browser, "backups-failed");
        await browser.OpenTabAsync("Overview");
        await Assertions.Expect(page.Locator(".page-title .status")).ToContainTextAsync("Degraded");
        await browser.ShootAsync("cluster-with-failed-backup");
        Assert.Empty(await scenario.Lab.RunAsync("h2", "ls -A /srv/backups; mount -o remount,size=100m /srv/backups"));

        await browser.Link("View backups").ClickAsync();
        await browser.Button("Back up now").ClickAsync();
        await Assertions.Expect(page).ToHaveURLAsync(new Regex("/deployments/"));
        await browser.OpenClusterWhenFinishedAsync();
        await Assertions.Expect(page.Locator(".page-title .status")).ToContainTextAsync("Healthy");
        await page.GotoAsync($"/clusters/{id}/backups");
        await page.GetByText(new Regex("[0-9] objects")).First.ClickAsync();
        await ShootAsync(browser, "backups-of-cluster");
        await DownloadAndImportAsync(browser, key, Path.Combine(scenario.DataDirectory, "downloaded"));

        await scenario.Lab.RunAsync("h1", $"{Life.Kubectl} delete configmap kept");
        await page.GetByRole(AriaRole.Link, new() { Name = "Restore the backup of" }).First.ClickAsync();
        await PlanOntoOtherHostAsync(browser);
        await page.ReloadAsync();
        await browser.OffersAsync("Restore cluster");
        await ShootAsync(browser, "restore");
        await browser.ConfirmAsync("first", "Restore cluster");
        await browser.FinishedAsync();
        await scenario.Lab.RunAsync("h1", $"{Life.Kubectl} get configmap kept");
        browser.AssertClean();
    }

    private static Task ShootAsync(Browser browser, string name) =>
        browser.ShootInBothThemesAsync(name, async () => Assert.Empty(await browser.FaultsForReadersAsync()));

    private static async Task PlanOntoOtherHostAsync(Browser browser)
    {
        await browser.Page.GetByLabel("Onto other hosts").CheckAsync();
        await browser.Page.GetByLabel("Select h2").CheckAsync();
        await browser.Button("Run preflight").ClickAsync();
        await browser.AcceptWarningsAsync();
        await browser.OffersAsync("Restore cluster");
        await Assertions.Expect(browser.Page.GetByText("Build the first master").First).ToBeVisibleAsync();
        await browser.ShootAsync("restore-onto-other-hosts", whole: true);
    }

    private static async Task AddTargetAsync(Browser browser, Scenario scenario)
    {
        var dialog = browser.Page.GetByRole(AriaRole.Dialog);
        await browser.Button("Add target").ClickAsync();
        await dialog.GetByLabel("Name", new() { Exact = true }).FillAsync("second site");
        await browser.ShootAsync("target-s3");
        await dialog.GetByLabel("Kind").SelectOptionAsync("sftp");
        await dialog.GetByLabel("User", new() { Exact = true }).FillAsync("ops");
        await dialog.GetByLabel("Server").FillAsync(scenario.Lab.Hosts[1].Address);
        await dialog.GetByLabel("Folder").FillAsync("/srv/backups");
        await dialog.GetByLabel("Password").FillAsync(scenario.Password);
        await browser.Button("Read key").ClickAsync();
        await Assertions.Expect(dialog.GetByLabel("Host key")).ToHaveValueAsync(new Regex("^SHA256:"));
        await browser.ShootAsync("target-sftp");
        await browser.Button("Save and test").ClickAsync();
        await Assertions.Expect(browser.Page.GetByText("The panel has written a file")).ToBeVisibleAsync();
        await ShootAsync(browser, "backups");
    }

    private static async Task ScheduleAsync(Browser browser, string cron)
    {
        var form = browser.Page.GetByRole(AriaRole.Region, new() { Name = "Schedule and retention" });
        await form.GetByRole(AriaRole.Combobox, new() { Name = "Schedule" }).SelectOptionAsync("cron");
        await form.GetByRole(AriaRole.Textbox, new() { Name = "Cron expression" }).FillAsync(cron);
        await form.GetByLabel("Target").SelectOptionAsync(new SelectOptionValue { Label = "second site" });
        await browser.Button("Save schedule").ClickAsync();
        await Assertions.Expect(form).ToContainTextAsync("Saved. Next backup");
    }

    private static async Task DownloadAndImportAsync(Browser browser, string key, string file)
    {
        var page = browser.Page;
        var link = page.GetByRole(AriaRole.Link, new() { Name = "Download the backup of" }).First;
        await (await page.RunAndWaitForDownloadAsync(() => link.ClickAsync())).SaveAsAsync(file);
        await page.GotoAsync("/backups");
        await browser.Button("Import a backup").ClickAsync();
        await page.GetByLabel("File", new() { Exact = true }).SetInputFilesAsync(file);
        await page.GetByRole(AriaRole.Dialog).GetByLabel("Recovery key").FillAsync(string.Concat(key.Reverse()));
        await browser.Button("Import").ClickAsync();
        await Assertions.Expect(page.GetByRole(AriaRole.Dialog)).ToContainTextAsync(new Regex("does not open|is damaged"));
        await browser.ShootAsync("import-backup");
        await page.GetByRole(AriaRole.Dialog).GetByLabel("Recovery key").FillAsync(key);
        await browser.Button("Import").ClickAsync();
        await Assertions.Expect(page.GetByRole(AriaRole.Table, new() { Name = "Backups", Exact = true })).ToContainTextAsync("on disk");
    }
}
