using Microsoft.Playwright;

namespace ClusterPanel.EndToEnd.Tests.Fixtures;

/// <summary>The nginx and the registry of <c>lab/upstream</c>, and builds from them in a browser.</summary>
internal sealed class LabUpstream(string folder, string[] options) : IAsyncDisposable
{
    /// <summary>Lets a panel download from loopback.</summary>
    public const string Setting = "--Panel:LocalPackageServers:0=127.0.0.1";

    public string Folder => folder;

    /// <summary>For <c>clusterpanel package build</c>.</summary>
    public IReadOnlyList<string> Options => options;

    private string Password => File.ReadAllText($"{folder}/passwords").Trim().Split('}')[1];

    public static Task<LabUpstream> UpAsync(string package) => StartAsync(NewFolder(), package, []);

    /// <summary>Serves a package of 1.34 under the builder's default versions, for builds that can name no others.</summary>
    public static Task<LabUpstream> AsDefaultsAsync(string package) =>
        StartAsync(NewFolder(), package, [FakeUpstream.ContainerdVersion, FakeUpstream.RuncVersion, FakeUpstream.PluginsVersion]);

    /// <summary>Also serves the add-on traefik. <see cref="Folder"/> gets the files of <c>lab/real/gateway-parts</c>.</summary>
    public static async Task<LabUpstream> WithGatewayAsync(string package)
    {
        var folder = NewFolder();
        await LabPackage.MakeAsync("real/gateway-parts", folder);
        return await StartAsync(folder, package, []);
    }

    /// <summary>Also serves local-path and metallb. <see cref="Folder"/> gets the files of <c>lab/real/add-on-parts</c>.</summary>
    public static async Task<LabUpstream> WithAddOnsAsync(string package, bool withGateway = false)
    {
        var folder = NewFolder();
        string[] tools = withGateway ? ["real/gateway-parts", "real/add-on-parts"] : ["real/add-on-parts"];
        foreach (var tool in tools)
        {
            await LabPackage.MakeAsync(tool, folder);
        }

        return await StartAsync(folder, package, []);
    }

    public Task<string> BuildWithGatewayAsync(params string[] more) => BuildByCommandAsync(["--add-on=traefik", .. more]);

    /// <summary>Builds a package on the command line, and returns its path.</summary>
    public async Task<string> BuildByCommandAsync(params string[] more)
    {
        string[] build = ["package", "build", $"--cache={folder}/c", $"--output={folder}", .. options, .. more];
        await Shell.RunAsync("dotnet", [PanelProcess.Program, .. build], TimeSpan.FromMinutes(20));
        return Assert.Single(Directory.GetFiles(folder, "kube*.tar.gz"));
    }

    /// <summary>Saves these servers as the panel's sources.</summary>
    public async Task UseAsSourcesAsync(HttpClient api)
    {
        var sources = new
        {
            mirrors = Option("mirror").Split('\n'),
            authorities = await File.ReadAllTextAsync(Option("ca")),
            credentials = new[]
            {
                new
                {
                    server = Option("mirror=images"),
                    user = "lab",
                    Password,
                },
            },
        };
        (await api.PutAsJsonAsync("api/v1/packages/sources", sources)).EnsureSuccessStatusCode();
    }

    /// <summary>Enters, tests and saves these servers as the panel's sources.</summary>
    public async Task UseAsSourcesAsync(Browser browser, Canaries canaries)
    {
        var (page, password) = (browser.Page, Password);
        canaries.Add("the registry's password", password);
        await page.GotoAsync("/packages/sources");
        await page.GetByLabel("Own rules").FillAsync(Option("mirror"));
        await page.GetByLabel("Own CAs").FillAsync(await File.ReadAllTextAsync(Option("ca")));
        await browser.Button("Add credential").ClickAsync();
        await Field("Server").FillAsync(Option("mirror=images"));
        await Field("User").FillAsync("lab");
        await Field("Password").FillAsync(password);
        await browser.Button("Test").ClickAsync();
        await Assertions.Expect(page.GetByRole(AriaRole.Row, new() { Name = "Images of Kubernetes" })).ToContainTextAsync("Responds");
        await browser.ShootAsync("package-sources", whole: true);
        await browser.Button("Save").ClickAsync();
        await Assertions.Expect(browser.Link("Build package")).ToBeVisibleAsync();

        ILocator Field(string label) => page.GetByLabel(label, new() { Exact = true });
    }

    /// <summary>Builds the version that these servers have, from the page of packages.</summary>
    public async Task BuildAsync(Browser browser)
    {
        var page = browser.Page;
        await browser.Link("Build package").ClickAsync();
        await browser.Button("Look up the newest patches").ClickAsync();
        await Assertions.Expect(page.GetByRole(AriaRole.Radio, new() { Name = $"{Option("version")}." })).ToBeCheckedAsync();
        await page.GetByLabel("Pod network").SelectOptionAsync("own");
        await page.GetByLabel("Manifest of the pod network").SetInputFilesAsync(Option("pod-network"));
        await browser.Button("More images, other versions of parts").ClickAsync();
        await page.GetByLabel("Versions of parts").FillAsync(Option("with"));
        await browser.ShootAsync("package-build");
        await browser.Button("Build package").ClickAsync();
        await BuiltAsync(browser);
        await page.GetByText("came only from a mirror").ClickAsync();
        await Assertions.Expect(page.GetByRole(AriaRole.Table, new() { Name = "Parts" })).ToContainTextAsync("/bin/linux/amd64/kubelet");
        await browser.ShootAsync("package-built", whole: true);
    }

    /// <summary>Waits for the end of the build on the page, and asserts that it has succeeded.</summary>
    public static async Task BuiltAsync(Browser browser)
    {
        var (built, problem) = (
            browser.Page.GetByText("is checked and registered"),
            browser.Page.Locator(".notice[role=alert], .field-error")
        );
        await Assertions.Expect(built.Or(problem).First).ToBeVisibleAsync(new() { Timeout = 5 * 60_000 });
        Assert.True(await built.IsVisibleAsync(), string.Join('\n', await problem.AllInnerTextsAsync()));
    }

    public async ValueTask DisposeAsync()
    {
        await LabPackage.MakeAsync("upstream", "down", folder);
        Directory.Delete(folder, recursive: true);
    }

    /// <summary>The values of an option, one on each line.</summary>
    public string Option(string name) =>
        string.Join('\n', options.Where(o => o.StartsWith($"--{name}=", StringComparison.Ordinal)).Select(o => o[$"--{name}=".Length..]));

    private static string NewFolder() => Directory.CreateTempSubdirectory("clusterpanel-upstream-").FullName;

    private static async Task<LabUpstream> StartAsync(string folder, string package, string[] versions) =>
        new(folder, (await LabPackage.MakeAsync("upstream", ["up", folder, package, .. versions])).Split('\n'));
}
