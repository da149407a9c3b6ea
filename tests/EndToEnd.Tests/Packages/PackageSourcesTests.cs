using System.Security.Cryptography;
using System.Text.RegularExpressions;
using ClusterPanel.EndToEnd.Tests.Fixtures;
using Microsoft.Playwright;

namespace ClusterPanel.EndToEnd.Tests;

/// <summary>Packages that reach the panel while its process is killed. Needs no lab hosts.</summary>
[Slow]
public sealed class PackageSourcesTests : IAsyncDisposable
{
    private const int PieceSize = 8 * 1024 * 1024;
    private const string Name = "kube1.20.2.tar.gz";
    private readonly string _data = Directory.CreateTempSubdirectory("clusterpanel-e2e-").FullName;
    private readonly byte[] _package = PackageBuilder
        .Good()
        .With("kube/images/more", RandomNumberGenerator.GetBytes(3 * PieceSize))
        .TarGz();

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    private string Sha256 => Convert.ToHexStringLower(SHA256.HashData(_package));

    [Fact]
    public async Task Upload_ConnectionCutPanelKilledAndPageClosed_Continues()
    {
        Assert.SkipWhen(Browser.Missing is not null, Browser.Missing ?? "");
        var file = Path.Combine(_data, Name);
        await File.WriteAllBytesAsync(file, _package, Stop);
        await using var panel = new PanelProcess(_data, null);
        await panel.StartAsync();
        await using (var first = await Browser.OpenAsync(panel.Address))
        {
            await first.MakeAdministratorAsync(panel.SetupCode!);
            var pieces = 0;
            await first.Page.RouteAsync("**/packages/incoming/*", route => ++pieces <= 2 ? route.ContinueAsync() : route.AbortAsync());
            await ChooseAsync(first, "Register the first package", file);
            await Assertions.Expect(first.Page.GetByText("the upload resumes automatically")).ToBeVisibleAsync();
            await first.ShootAsync("package-upload");
            await panel.KillAsync();
        }

        panel.HasUsers = true;
        await panel.StartAsync();
        await using var second = await Browser.OpenAsync(panel.Address);
        await second.Page.GotoAsync("/packages");
        await second.Page.GetByLabel("User name").FillAsync("admin");
        await second.Page.GetByLabel("Password", new() { Exact = true }).FillAsync("a long enough password");
        await second.Button("Sign in").ClickAsync();
        await Assertions.Expect(second.Page.GetByText("16.8 MB of")).ToBeVisibleAsync();
        await second.ShootAsync("package-on-its-way");
        var ranges = new List<string>();
        second.Page.Request += (_, r) => ranges.AddRange(r.Method == "PUT" ? [r.Headers["content-range"]] : []);
        await ChooseAsync(second, "Register package", file);

        await Assertions.Expect(second.Page.GetByText(Sha256)).ToBeVisibleAsync();
        await Assertions.Expect(second.Page.GetByText("Incoming packages")).ToBeHiddenAsync();
        await second.ShootAsync("package-registered");
        Assert.Equal($"bytes {2 * PieceSize}-{(3 * PieceSize) - 1}/{_package.Length}", ranges[0]);
        second.AssertClean();
    }

    [Fact]
    public async Task Download_PanelKilledInTheMiddle_ContinuesAtItsNextStart()
    {
        Assert.SkipWhen(Browser.Missing is not null, Browser.Missing ?? "");
        await using var server = await FileServer.StartAsync(Stop);
        server.Files["/" + Name] = _package;
        (server.StandsStill, string setting) = (true, $"--Panel:LocalPackageServers:0={server.Name}");
        server.Cuts.Enqueue(2 * PieceSize);
        await using var panel = new PanelProcess(_data, null);
        await panel.StartAsync(setting);
        await using var browser = await Browser.OpenAsync(panel.Address);
        await browser.MakeAdministratorAsync(panel.SetupCode!);
        await browser.Page.GotoAsync("/packages");
        await browser.Button("Register the first package").ClickAsync();
        await browser.Page.GetByText("At a URL").ClickAsync();
        await browser.Page.GetByLabel("URL", new() { Exact = true }).FillAsync($"{server.Root}{Name}");
        await browser.ShootAsync("package-address");
        await browser.Button("Download").ClickAsync();
        await Assertions.Expect(browser.Page.GetByText("16.8 MB of")).ToBeVisibleAsync();
        await panel.KillAsync();

        panel.HasUsers = true;
        await panel.StartAsync(setting);
        await browser.Page.GotoAsync("/packages");

        await Assertions.Expect(browser.Page.GetByText(Sha256)).ToBeVisibleAsync();
        Assert.Contains(server.Requests, r => Regex.IsMatch(r, $"^/{Name} bytes={2 * PieceSize}-$"));
    }

    public ValueTask DisposeAsync()
    {
        Directory.Delete(_data, recursive: true);
        return ValueTask.CompletedTask;
    }

    private static async Task ChooseAsync(Browser browser, string button, string file)
    {
        await browser.Page.GotoAsync("/packages");
        await browser.Button(button).ClickAsync();
        await browser.Page.GetByText("On this computer").ClickAsync();
        await browser.Page.GetByLabel("File on this computer").SetInputFilesAsync(file);
        await browser.Button("Upload").ClickAsync();
    }
}
