using ClusterPanel.EndToEnd.Tests.Fixtures;
using Microsoft.Playwright;

namespace ClusterPanel.EndToEnd.Tests;

/// <summary>The examples of Sealos 3's manual in a browser: a real Kubernetes 1.17 with Docker, and a password for root.</summary>
[Slow]
public sealed class ClassicExampleTests
{
    [Fact]
    public async Task Change_OneMasterWithWorkers_GrowsByRangesAndShrinks()
    {
        Assert.SkipWhen(Browser.Missing is not null, Browser.Missing ?? "");
        var package = await RealPackage.WithDockerAsync("1.17");
        await using var scenario = await Scenario.BeginAsync(7);
        await scenario.Lab.FlavorAsync("h5", "bare");
        await using var browser = await scenario.BrowseAsync();
        var before = await SnapshotsAsync();
        await browser.MakeAdministratorAsync(scenario.Panel.SetupCode!);
        await AddRootPasswordAsync(browser, scenario.Password);
        await browser.AddHostsAsync(scenario.Lab.Hosts);
        await browser.RegisterPackageAsync(package);
        await browser.StartCreationAsync("classic", ["h1"], ["h4", "h5"]);
        await browser.OpenClusterWhenFinishedAsync();
        await browser.ShowsReadyAsync(3);
        await browser.ShootAsync("classic", whole: true);

        var hosts = scenario.Lab.Hosts;
        await browser.AddNodesAsync("masters", $"{hosts[1].Address}-{hosts[2].Address}");
        await browser.AddNodesAsync("workers", $"{hosts[5].Address}-{hosts[6].Address}");
        await browser.ShowsReadyAsync(7);
        await CertificateFiles.AreLongAsync(scenario, ["h1", "h2", "h3"], ["h4", "h5", "h6", "h7"]);

        await browser.RemoveNodesAsync("classic", ["h1", "h2", "h4", "h6"]);
        await browser.ShowsReadyAsync(3);
        await ClusterUse.PodsRunAsync(scenario, "h3", ["h5", "h7"]);

        await browser.OpenTabAsync("Settings");
        await browser.Link("Reset cluster").ClickAsync();
        await browser.ConfirmAsync("classic", "Reset cluster");
        await browser.FinishedAsync();
        Assert.Empty(before.Zip(await SnapshotsAsync()).SelectMany(host => HostSnapshot.Compare(host.First, host.Second)));
        Assert.Equal("", await scenario.Lab.PacketRulesAsync("h5"));
        browser.AssertClean();

        Task<IReadOnlyList<string>[]> SnapshotsAsync() =>
            Task.WhenAll(scenario.Lab.Hosts.Select(h => HostSnapshot.TakeAsync(scenario.Lab, h.Name)));
    }

    private static async Task AddRootPasswordAsync(Browser browser, string password)
    {
        var dialog = browser.Page.GetByRole(AriaRole.Dialog);
        await browser.Page.GotoAsync("/credentials");
        await browser.Button("Add the first credential").ClickAsync();
        await dialog.GetByLabel("Name", new() { Exact = true }).FillAsync("root's password");
        await dialog.GetByLabel("User", new() { Exact = true }).FillAsync("root");
        await dialog.GetByLabel("Authentication").SelectOptionAsync("Password");
        await dialog.GetByLabel("Password", new() { Exact = true }).FillAsync(password);
        await dialog.GetByRole(AriaRole.Button, new() { Name = "Add credential" }).ClickAsync();
        await Assertions.Expect(dialog).ToHaveCountAsync(0);
    }
}
