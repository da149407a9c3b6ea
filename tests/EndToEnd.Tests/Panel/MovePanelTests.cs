using System.Text.RegularExpressions;
using ClusterPanel.Core.Changes;
using ClusterPanel.Core.Engine;
using ClusterPanel.EndToEnd.Tests.Fixtures;
using Microsoft.Playwright;

namespace ClusterPanel.EndToEnd.Tests;

/// <summary>Verifies docs/move-the-panel.md. Two folders stand for the servers, and the scenario does the work of systemctl.</summary>
[Slow]
public sealed class MovePanelTests
{
    private const string Image = "docker.io/library/shop:1.0";
    private const string Data = "var/lib/clusterpanel-data";

    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(20);
    private static readonly CancellationToken None = CancellationToken.None;

    [Fact]
    public async Task Move_ByTheManual_KeepsPackageImagesAndBackupsAndMissesEachThatStaysBehind()
    {
        var package = await RealPackage.AnyAsync();
        await using var scenario = await Scenario.BeginAsync(2);
        using var before = await scenario.ApiAsync();
        var hosts = await scenario.AddHostsAsync(await scenario.RootPasswordAsync());
        var uploaded = Path.Combine(scenario.DataDirectory, "packages", $"{Guid.NewGuid():N}", Path.GetFileName(package));
        Directory.CreateDirectory(Path.GetDirectoryName(uploaded)!);
        File.Copy(package, uploaded);
        var creation = await scenario.StartAsync(await scenario.RequestAsync([hosts[0]], 1, uploaded));
        var id = (await scenario.EndsAsync(creation, DeploymentStatus.Succeeded, Limit)).ClusterId;
        await LoadImageAndBackUpAsync(scenario, new(scenario, before, id));

        await scenario.MovePanelAsync(() => FollowTheManualAsync(scenario.DataDirectory));

        using var api = new HttpClient { BaseAddress = new(scenario.Panel.Address) };
        api.DefaultRequestHeaders.Authorization = before.DefaultRequestHeaders.Authorization;
        var user = new Doctor(scenario, api, id);
        await user.IsHealthyAsync();
        await LeaveFilesBehindAsync(scenario, user, hosts[1].Address);
        await user.IsHealthyAsync();

        var backup = (await scenario.Backend.Backups.ListAsync(id, None))[0];
        Assert.NotNull(backup.VerifiedAt);
        await scenario.Backend.Changes.PreviewAsync(new RestoreCluster(id, backup.Id), None);
        await user.SucceedsAsync("join", "--node", hosts[1].Address, "--yes");
        await scenario.Lab.RunAsync("h2", $"ctr -n k8s.io images ls -q | grep -x {Image}");
        await scenario.Lab.RunAsync("h1", $"{Life.Kubectl} create deployment shop --image shop:1.0");
        var (code, output) = await user.RunAsync("images", "remove", "shop:1.0", "--yes");
        Assert.True(code != 0 && output.Contains("registry: Deployment/default/shop.", StringComparison.Ordinal), output);
    }

    private static async Task LoadImageAndBackUpAsync(Scenario scenario, Doctor user)
    {
        const string Ctr = "ctr -n k8s.io images";
        const string Export = $"{Ctr} tag {ClusterUse.LabImage} {Image} >&2; {Ctr} export - {Image}; {Ctr} rm {Image} >&2";
        var archive = Path.Combine(scenario.DataDirectory, "shop.tar");
        var tool = Path.Combine(Repository.Root, "lab", "hosts");
        await Shell.RunAsync("sh", ["-c", "\"$0\" exec h1 sh -ec \"$1\" > \"$2\"", tool, Export, archive], Limit);
        await user.SucceedsAsync("images", "load", archive, "--yes");
        File.Delete(archive);
        await user.SucceedsAsync("backups", "create");
    }

    // Returns the new data directory.
    private static async Task<string> FollowTheManualAsync(string data)
    {
        var page = await File.ReadAllTextAsync(Path.Combine(Repository.Root, "docs", "move-the-panel.md"), None);
        var commands = Regex.Matches(page, "^ *sudo ((?!systemctl).*)$", RegexOptions.Multiline).Select(m => m.Groups[1].Value).ToList();
        var old = Directory.CreateTempSubdirectory("clusterpanel-old-").FullName;
        var next = Directory.CreateTempSubdirectory("clusterpanel-new-").FullName;
        await RunAsync(old, $"mkdir -p root var/lib etc/clusterpanel; mv '{data}' {Data}; echo {{}} > etc/clusterpanel/settings.json");
        await RunAsync(next, $"mkdir -p root {Data}; echo 'of the installation' > {Data}/clusterpanel.db-wal");

        await RunAsync(old, commands[0]);
        await RunAsync(old, $"test $(stat -c %a root/panel.tar) = 600; mv root/panel.tar '{next}/root'");
        Directory.Delete(old, recursive: true);
        await RunAsync(next, string.Join('\n', commands[1..]));

        Assert.True(File.Exists($"{next}/etc/clusterpanel/settings.json"));
        var moved = Directory.CreateTempSubdirectory("clusterpanel-e2e-").FullName;
        await RunAsync(next, $"mv -T {Data} '{moved}'");
        Directory.Delete(next, recursive: true);
        return moved;

        // The manual's paths begin at the server's folder.
        static Task RunAsync(string server, string script) =>
            Shell.RunAsync("sh", ["-ec", $"cd '{server}'; {Regex.Replace(script, "(?<= )/", "./")}"], Limit);
    }

    private static async Task LeaveFilesBehindAsync(Scenario scenario, Doctor user, string worker)
    {
        var images = Path.Combine(scenario.DataDirectory, "packages", ".images");
        Directory.Move(images, images + ".away");
        var (code, output) = await user.RunAsync("join", "--node", worker, "--yes");
        Assert.True(code != 0 && output.Contains("missing-images", StringComparison.Ordinal), output);
        Directory.Move(images + ".away", images);

        await using var browser = await scenario.BrowseAsync();
        await browser.SignInAsync(scenario.AdministratorPassword);
        var page = browser.Page;
        await page.GotoAsync("/packages");
        await page.GetByRole(AriaRole.Button, new() { NameRegex = new("^Remove kube") }).ClickAsync();
        await Assertions.Expect(page.GetByRole(AriaRole.Dialog)).ToContainTextAsync("restore nodes: first.");
        await Assertions.Expect(browser.Button("Remove package")).ToBeDisabledAsync();
        await browser.ShootAsync("package-needed");

        string[] folders = [Path.Combine(scenario.DataDirectory, "packages"), Path.Combine(scenario.DataDirectory, "backups")];
        await page.GotoAsync($"/clusters/{user.Id}/backups");
        var download = page.GetByRole(AriaRole.Link, new() { Name = "Download the backup of" }).First;
        Assert.Null(await (await page.RunAndWaitForDownloadAsync(() => download.ClickAsync())).FailureAsync());
        Array.ForEach(folders, f => Directory.Move(f, f + ".away"));
        await Assertions.Expect(page.GetByText("File missing").First).ToBeVisibleAsync();
        await Assertions.Expect(download).ToHaveCountAsync(0);
        await browser.ShootAsync("backup-missing");
        await user.HasAsync("file of its package", "Packages");
        await user.HasAsync("shop:1.0", "Images");
        await user.HasAsync("latest backup", "Backups");
        await page.GotoAsync($"/clusters/{user.Id}");
        await Assertions.Expect(browser.Link("Load images")).ToBeVisibleAsync();
        await browser.ShootAsync("files-missing");
        Assert.Equal(1, (await user.RunAsync("doctor")).Code);
        Assert.Contains("file-missing", await user.SucceedsAsync("get", "backups"), StringComparison.Ordinal);

        // The panel makes these folders again when it needs them.
        await Shell.RunAsync("sh", ["-ec", "for f; do cp -alfT \"$f.away\" \"$f\"; rm -r \"$f.away\"; done", "sh", .. folders], Limit);
        await Assertions.Expect(browser.Link("Load images")).ToHaveCountAsync(0);
        browser.AssertClean();
    }
}
