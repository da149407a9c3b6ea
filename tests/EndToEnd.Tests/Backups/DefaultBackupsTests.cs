using ClusterPanel.Core.Backups;
using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Hosts;
using ClusterPanel.EndToEnd.Tests.Fixtures;
using Microsoft.Playwright;

namespace ClusterPanel.EndToEnd.Tests;

/// <summary>An owner who never sets up backups still gets the cluster back.</summary>
[Slow]
public sealed class DefaultBackupsTests
{
    private const string HasSecret = $"{Life.Kubectl} get secret kept -o 'jsonpath={{.data.word}}' | base64 -d | grep -x made-up";

    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(15);
    private static readonly CancellationToken None = CancellationToken.None;

    [Fact]
    public async Task Init_NothingButHostsLoginAndVersion_OutlastsTheLossOfItsMasterAndAReset()
    {
        Assert.SkipWhen(Browser.Missing is not null, Browser.Missing ?? "");
        var package = await RealPackage.OfAsync("1.34");
        await using var scenario = await Scenario.BeginAsync(3);
        using var api = await scenario.ApiAsync();

        // The lab has no Calico from which init could build the package.
        await scenario.Backend.Packages.RegisterAsync(package, None);
        var user = new Doctor(scenario, api, await InitWithoutPanelAsync(scenario));
        var credential = await scenario.RootPasswordAsync();
        var worker = await scenario.AddHostAsync("h2", credential);
        var spare = await scenario.AddHostAsync("h3", credential);
        await using var browser = await scenario.BrowseAsync();
        await browser.SignInAsync(scenario.AdministratorPassword);
        var key = await SaveKeyAsync(browser, user);
        scenario.Canaries.Add("the recovery key", key);

        await scenario.Lab.RunAsync("h1", $"{Life.Kubectl} create secret generic kept --from-literal=word=made-up");
        var scheduled = await JoinDuringBackupAsync(scenario, user.Id, worker);

        // The master dies in the middle of the next backup, which must not hold up the restore.
        await LetScheduleComeRoundAsync(scenario, user.Id);
        await scenario.Lab.DoAsync("kill", "h1");
        await user.SucceedsAsync("backups", "restore", $"{scheduled}", "--master", spare.Address, "--yes");
        await scenario.Lab.RunAsync("h3", HasSecret);

        await ResetAndComeBackAsync(scenario, user, browser, key);
        await ResetWithoutBackupAsync(scenario, user);
    }

    private static async Task<Guid> InitWithoutPanelAsync(Scenario scenario)
    {
        await scenario.Panel.TerminateAsync();
        var master = scenario.Lab.Hosts[0].Address;
        var key = (await Shell.RunAsync(Path.Combine(Repository.Root, "lab", "hosts"), ["key"], Limit)).Trim();

        var created = await RunAsync($"init --master {master} --pk '{key}' --version 1.34 --accept-new-host-keys --yes");

        Assert.Matches("(?s)No panel runs here.*Succeeded.*Back up cluster default.*Nobody has saved the recovery key", created);
        Assert.Matches("(?s)Cluster default: Healthy.*backups show-key", await RunAsync("doctor"));
        var id = Assert.Single(await scenario.Backend.Clusters.ListAsync(None)).Id;
        Assert.NotNull(Assert.Single(await scenario.Backend.Backups.ListAsync(id, None)).VerifiedAt);
        Assert.Equal(BackupSchedule.Daily, (await scenario.Backend.Backups.GetScheduleAsync(id, None)).Cron);
        await scenario.Panel.StartAsync(LabUpstream.Setting);
        return id;

        async Task<string> RunAsync(string command)
        {
            var settings = $"--Panel:DataDirectory={scenario.DataDirectory}";
            var output = await Shell.RunAsync("sh", [], Limit, $"dotnet '{PanelProcess.Program}' {command} {settings} 2>&1 < /dev/null");
            await File.AppendAllTextAsync(Path.Combine(Repository.Output, "without-a-panel.log"), output, None);
            return output;
        }
    }

    private static async Task<string> SaveKeyAsync(Browser browser, Doctor user)
    {
        await Assertions.Expect(browser.Button("Show the recovery key")).ToBeVisibleAsync();
        await browser.ShootAsync("home-with-unsaved-key");
        var key = (await user.RunWithoutLogAsync(["backups", "show-key"])).Output.Trim();

        var confirmed = await user.RunWithoutLogAsync(["backups", "confirm-key"], input: key);

        Assert.Equal(0, confirmed.Code);
        Assert.Contains("no longer shows it", (await user.RunAsync("backups", "show-key")).Output, StringComparison.Ordinal);
        await Assertions.Expect(browser.Button("Show the recovery key")).ToHaveCountAsync(0);
        await browser.Page.GotoAsync("/about");
        return key;
    }

    // Returns the backup.
    private static async Task<Guid> JoinDuringBackupAsync(Scenario scenario, Guid id, Host worker)
    {
        var join = new AddNodes(id, [], [worker.Id]);
        var plan = await scenario.Backend.Changes.PreviewAsync(join, None);
        var backup = await LetScheduleComeRoundAsync(scenario, id);

        var joining = await scenario.Backend.Changes.StartAsync(join, plan.Hash, None);

        await scenario.EndsAsync(backup, DeploymentStatus.Succeeded, Limit);
        await scenario.EndsAsync(joining, DeploymentStatus.Succeeded, Limit);
        return backup.Id;
    }

    // Returns the backup while it runs.
    private static async Task<Deployment> LetScheduleComeRoundAsync(Scenario scenario, Guid id)
    {
        var store = scenario.Backend.BackupStore;
        Assert.True(await store.AdvanceAsync(await store.GetScheduleAsync(id, None), DateTimeOffset.UtcNow, null, None));
        Deployment? newest = null;
        await Poll.UntilAsync(
            async () =>
            {
                newest = (await scenario.Backend.Journal.ListAsync(id, 1, None))[0];
                return newest is { IsAutomaticBackup: true, IsFinished: false };
            },
            "a scheduled backup",
            TimeSpan.FromMinutes(3)
        );
        return newest!;
    }

    private static async Task ResetAndComeBackAsync(Scenario scenario, Doctor user, Browser browser, string key)
    {
        await WithFullTargetAsync(scenario, async () =>
        {
            await browser.Page.GotoAsync($"/clusters/{user.Id}/reset");
            var risk = browser.Page.GetByRole(AriaRole.Checkbox, new() { Name = "The panel cannot make the backup" });
            await Assertions.Expect(risk).ToBeVisibleAsync(new() { Timeout = 180_000 });
            await browser.ShootAsync("reset-without-backup", whole: true);
            await browser.Page.GotoAsync("/about");
        });

        await user.SucceedsAsync("clean", "--all", "--powered-off", scenario.Lab.Hosts[0].Address, "--yes");

        Assert.False(await scenario.Lab.TryAsync("h3", "test -e /etc/kubernetes/admin.conf"));
        var last = (await scenario.Backend.Backups.ListAsync(user.Id, None))[0];
        Assert.Equal((BackupOrigin.BeforeReset, true), (last.Origin, last.VerifiedAt is not null));
        await browser.Page.GotoAsync("/backups");
        await Assertions.Expect(browser.Page.GetByText("before the reset")).ToBeVisibleAsync();
        await browser.ShootAsync("backups-after-reset", whole: true);
        await browser.Page.GotoAsync("/about");

        await scenario.Backend.Clusters.DeleteAsync(user.Id, None);
        await scenario.Backend.Import.ImportAsync(last.TargetId, last.FileName, key, null, None);
        await user.SucceedsAsync("backups", "restore", $"{last.Id}", "--yes");
        await scenario.Lab.RunAsync("h3", HasSecret);
    }

    private static Task ResetWithoutBackupAsync(Scenario scenario, Doctor user) => WithFullTargetAsync(scenario, async () =>
        {
            string[] reset = ["clean", "--all", "--yes"];
            Assert.Contains("--accept 'no-backup'", (await user.RunAsync(reset)).Output, StringComparison.Ordinal);
            await scenario.Lab.RunAsync("h3", HasSecret);

            await user.SucceedsAsync([.. reset, "--accept", "no-backup"]);

            Assert.False(await scenario.Lab.TryAsync("h3", "test -e /etc/kubernetes/admin.conf"));
        });

    private static async Task WithFullTargetAsync(Scenario scenario, Func<Task> work)
    {
        var folder = Path.Combine(scenario.DataDirectory, "backups");
        await Shell.RunAsync("mount", ["-t", "tmpfs", "-o", "size=1m,mode=700", "tmpfs", folder], Limit);
        try
        {
            await work();
        }
        finally
        {
            await Shell.RunAsync("umount", ["-l", folder], Limit);
        }
    }
}
