using ClusterPanel.Core.Engine;
using ClusterPanel.EndToEnd.Tests.Fixtures;
using Microsoft.Playwright;

namespace ClusterPanel.EndToEnd.Tests;

[Slow]
public sealed class ClusterFileTests
{
    private const string Head = "apiVersion: clusterpanel/v1\nkind: Cluster\nmetadata:\n  name: first\nspec:\n";
    private const string Settings = """
          files:
            - {path: /etc/kubernetes/files/note, contentFrom: "file:note"}
          kubeadmConfiguration: |
            apiVersion: kubeadm.k8s.io/v1beta4
            kind: ClusterConfiguration
            apiServer: {extraArgs: [{name: event-ttl, value: 2h}]}
        """;

    private static readonly CancellationToken None = CancellationToken.None;
    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(30);

    [Fact]
    public async Task OneEdit_PanelKilledBetweenTwoChanges_AddsAWorkerChangesAFlagAndUpgrades()
    {
        Assert.SkipWhen(PostgresServer.Programs is null, "needs PostgreSQL: apt-get install postgresql");
        await using var postgres = await PostgresServer.StartAsync(PostgresServer.Programs!);
        await using var scenario = await Scenario.BeginAsync(2, postgres.ConnectionString);
        await scenario.RootPasswordAsync();
        var old = await UpgradeLab.RegisterAsync(scenario, await RealPackage.OfAsync("1.33"));
        var next = await UpgradeLab.RegisterAsync(scenario, await RealPackage.OfAsync("1.34"));
        var folder = Directory.CreateTempSubdirectory("clusterpanel-file-");
        var (path, secret) = (Path.Combine(folder.FullName, "first.yaml"), Canaries.NewPassword());
        scenario.Canaries.Add("the file's content", secret);
        await File.WriteAllTextAsync(Path.Combine(folder.FullName, "note"), secret, None);
        await File.WriteAllTextAsync(path, $"{Head}  version: 1.33\n  masters: [{scenario.Lab.Hosts[0].Address}]\n", None);
        var apply = $"apply -f {path} --yes --accept-new-host-keys";
        await RunAsync(scenario, apply);

        var edited = (await RunAsync(scenario, "export"))
            .Replace($"version: {old.Manifest.Version}", "version: 1.34", StringComparison.Ordinal)
            .Replace("workers: []", $"workers: [{scenario.Lab.Hosts[1].Address}]", StringComparison.Ordinal);
        await File.WriteAllTextAsync(path, edited + Settings, None);
        await RunAsync(scenario, $"{apply} --detach");
        var following = RunAsync(scenario, "resume");
        var added = await scenario.EndsAsync(
            (await scenario.Backend.Journal.ListAsync(null, 2, None)).First(d => !d.IsAutomaticBackup),
            DeploymentStatus.Succeeded,
            Limit
        );
        await scenario.Panel.KillAsync();
        Assert.Equal([DeploymentKind.CreateCluster, DeploymentKind.AddNodes], await KindsAsync(scenario));
        await scenario.Panel.StartAsync(LabUpstream.Setting);
        await following;

        await UpgradeLab.RunsAsync(scenario, added.ClusterId, next, 2);
        await scenario.Lab.RunAsync("h1", "pgrep -f '[k]ube-apiserver.*--event-ttl=2h'");
        Assert.Equal(secret, await scenario.Lab.RunAsync("h1", "cat /etc/kubernetes/files/note"));
        Assert.Equal("Cluster first is already up to date.\n", await RunAsync(scenario, apply));
        Assert.Equal([DeploymentKind.ChangeSettings, DeploymentKind.UpgradeCluster], (await KindsAsync(scenario)).Skip(2));

        await RunAsync(scenario, "backups create");
        var backup = (await RunAsync(scenario, "get backups")).Split('\n')[1].Split(' ')[0];
        await RunAsync(scenario, $"backups download {backup} {path}.gpg");
        await scenario.Lab.RunAsync("h1", $"{Life.Kubectl} create configmap late");
        await RunAsync(scenario, $"backups restore {backup} --yes");
        Assert.DoesNotContain("late", await scenario.Lab.RunAsync("h1", $"{Life.Kubectl} get configmaps"), StringComparison.Ordinal);
        folder.Delete(recursive: true);
    }

    [Fact]
    public async Task Page_FileCreatesAndThenReplacesADeadMaster_RunsTheChangesInOrder()
    {
        Assert.SkipWhen(Browser.Missing is not null, Browser.Missing ?? "");
        await using var scenario = await Scenario.BeginAsync(5);
        await scenario.RootPasswordAsync();
        var package = await UpgradeLab.RegisterAsync(scenario, Scenario.Simulator!);
        await using var browser = await scenario.BrowseAsync();
        var (page, text) = (browser.Page, browser.Page.GetByRole(AriaRole.Textbox, new() { Name = "Cluster file" }));
        await browser.MakeAdministratorAsync(scenario.Panel.SetupCode!);

        await page.GotoAsync("/apply");
        await text.FillAsync($"{Head}  version: {package.Manifest.Version}\n  masters: [{Hosts(1, 2, 3)}]\n  workers: [{Hosts(4)}]\n");
        await ApplyAsync("creation");

        await scenario.Lab.DoAsync("kill", "h3");
        await browser.Link("first").ClickAsync();
        await browser.Link("Cluster file").ClickAsync();
        var exported = await page.RunAndWaitForDownloadAsync(() => browser.Link("Export").ClickAsync());
        await Assertions.Expect(text).ToHaveValueAsync(await File.ReadAllTextAsync(await exported.PathAsync(), None));
        await ShootAsync("cluster-file");
        await text.FillAsync($"{Head}  masters: [{Hosts(1, 2, 5)}]\n  workers: []\n");
        await page.GetByLabel("(prune)").CheckAsync();
        await page.GetByLabel("Powered off").FillAsync("h3");
        await ApplyAsync("changes");
        var camera = new PageCamera(browser);
        await camera.ResizeAsync(1366);
        await camera.InBothLanguagesAsync(() => camera.LookAsync("apply"));
        Assert.Empty(camera.Faults);

        Assert.Equal(
            [DeploymentKind.RemoveNodes, DeploymentKind.AddNodes, DeploymentKind.RemoveNodes],
            (await KindsAsync(scenario)).Skip(1)
        );
        Assert.Equal(
            ["h1", "h2", "h5"],
            Assert.Single(await scenario.Backend.Clusters.ListAsync(None)).Spec.Members.Select(m => m.HostName)
        );
        browser.AssertClean();

        string Hosts(params int[] numbers) =>
            string.Join(", ", numbers.Select(n => $"{{host: h{n}, address: {scenario.Lab.Hosts[n - 1].Address}}}"));

        Task ShootAsync(string name) =>
            browser.ShootInBothThemesAsync(name, async () => Assert.Empty(await browser.FaultsForReadersAsync()));

        async Task ApplyAsync(string name)
        {
            await browser.Button("Compare").ClickAsync();
            await browser.Button("Add hosts").ClickAsync();
            var dialog = page.GetByRole(AriaRole.Dialog);
            await Assertions.Expect(dialog.GetByText("SHA256:")).ToHaveCountAsync(name == "creation" ? 4 : 1);
            await dialog.GetByRole(AriaRole.Button, new() { Name = "Approve" }).Last.ClickAsync();
            await Assertions.Expect(dialog).ToContainTextAsync(new System.Text.RegularExpressions.Regex(@"(\d) of \1 done"));
            await browser.Button("Close").Last.ClickAsync();
            await browser.OffersAsync("Apply");
            await ShootAsync($"apply-review-{name}");
            await Assertions.Expect(page.GetByText("Two masters").Or(page.GetByText("cannot start"))).ToHaveCountAsync(0);
            await browser.Button("Apply").ClickAsync();
            var status = page.Locator(".page-title .status");
            await Assertions.Expect(status).ToContainTextAsync("Running");
            await ShootAsync($"apply-{name}");
            await Assertions.Expect(status).Not.ToContainTextAsync("Running", new() { Timeout = 900_000 });
            if (await page.GetByText("This warning was not accepted: etcd disk").IsVisibleAsync())
            {
                // All lab hosts share one disk, which can have become slow since the review.
                await browser.Link("Review again").ClickAsync();
                await browser.OffersAsync("Apply");
                await browser.Button("Apply").ClickAsync();
                await Assertions.Expect(status).ToContainTextAsync("Succeeded", new() { Timeout = 900_000 });
            }

            Assert.True(await status.InnerTextAsync() == "Succeeded", await page.InnerTextAsync("main"));
        }
    }

    [Fact]
    public async Task Wizard_StartedFromAFile_ExportsItsValues()
    {
        Assert.SkipWhen(Browser.Missing is not null, Browser.Missing ?? "");
        await using var scenario = await Scenario.BeginAsync(1);
        await scenario.AddHostsAsync(await scenario.RootPasswordAsync());
        var package = await UpgradeLab.RegisterAsync(scenario, Scenario.Simulator!);
        var path = Path.Combine(scenario.DataDirectory, "first.yaml");
        var text = $"{Head}  version: {package.Manifest.Version}\n  masters: [{{host: h1, labels: [a=b]}}]\n  dnsDomain: shop.local\n";
        await File.WriteAllTextAsync(path, text.ReplaceLineEndings("\r\n"), System.Text.Encoding.Unicode, None);
        await using var browser = await scenario.BrowseAsync();
        await browser.MakeAdministratorAsync(scenario.Panel.SetupCode!);

        await browser.Page.GotoAsync("/clusters/new");
        await browser.Page.GetByLabel("Start from a cluster file").SetInputFilesAsync(path);
        await Assertions.Expect(browser.Page.GetByLabel("Cluster name")).ToHaveValueAsync("first");
        await browser.ShootAsync("wizard-from-file");
        await browser.Button("Next").ClickAsync();
        await Assertions.Expect(browser.Button("Use as masters")).ToBeEnabledAsync();
        await browser.Button("Next").ClickAsync();
        await browser.Button("Run preflight").ClickAsync();
        await browser.AcceptWarningsAsync();
        await browser.Button("Review plan").ClickAsync();
        await browser.Button("Cluster file").ClickAsync();
        await (await browser.Page.RunAndWaitForDownloadAsync(() => browser.Link("Export").ClickAsync())).SaveAsAsync(path);
        await browser.ShootAsync("wizard-export");

        Assert.Matches(
            @"(?s)master: h1 \S+ a=b.*dnsDomain: shop.local.*Plan: Create",
            await RunAsync(scenario, $"apply -f {path} --dry-run")
        );
        browser.AssertClean();
    }

    [Fact]
    public async Task Commands_PackageIsNotRegistered_BuildOrUploadIt()
    {
        // The command builds with the default versions.
        await using var upstream = await LabUpstream.AsDefaultsAsync(await RealPackage.OfAsync("1.34"));
        await using var scenario = await Scenario.BeginAsync(1);
        await scenario.AddHostsAsync(await scenario.RootPasswordAsync());
        using var api = await scenario.ApiAsync();
        await upstream.UseAsSourcesAsync(api);

        Assert.Matches(
            @"(?s)package: kube1.34.*Plan: Create",
            await RunAsync(scenario, "init --master h1 --version 1.34 --without-cni --dry-run")
        );

        await RunAsync(scenario, $"init --master h1 --yes --pkg-url {await LabPackage.SimulatorAsync("1.20.2")}");
        await RunAsync(scenario, $"upgrade --yes --pkg-url {await LabPackage.SimulatorAsync("1.21.0")}");
        Assert.Matches("default .* v1.21.0", await RunAsync(scenario, "get clusters"));
        Assert.Contains("already up to date", await RunAsync(scenario, "upgrade --version 1.21"), StringComparison.Ordinal);
    }

    private static async Task<List<DeploymentKind>> KindsAsync(Scenario scenario) =>
        [.. (await scenario.Backend.Journal.ListAsync(null, 20, None)).Where(d => !d.IsAutomaticBackup).Reverse().Select(d => d.Kind)];

    // Without the login and the known hosts of whoever runs the tests.
    private static Task<string> RunAsync(Scenario scenario, string line) =>
        Shell.RunAsync(
            "env",
            [
                $"HOME={scenario.DataDirectory}",
                "XDG_CONFIG_HOME=",
                "CLUSTERPANEL_URL=",
                "dotnet",
                PanelProcess.Program,
                .. line.Split(' '),
                $"--Panel:DataDirectory={scenario.DataDirectory}",
            ],
            Limit
        );
}
