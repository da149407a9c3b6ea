using ClusterPanel.EndToEnd.Tests.Fixtures;
using Microsoft.Playwright;

namespace ClusterPanel.EndToEnd.Tests;

/// <summary>The panel reaches two of three masters as over a VPN.</summary>
[Slow]
public sealed class SlowLinkTests
{
    private static readonly string[] Masters = ["h1", "h2", "h3"];

    [Fact]
    public async Task Wizard_TwoMastersReceiveSixMegabits_SaysHowLongAndSucceeds()
    {
        await using var scenario = await Scenario.BeginAsync(3);
        using var api = await scenario.ApiAsync();
        await scenario.AddHostsAsync(await scenario.RootPasswordAsync());
        await UpgradeLab.RegisterAsync(scenario, await RealPackage.OfAsync("1.34"));
        await Task.WhenAll(Masters[1..].Select(h => scenario.Lab.SlowAsync(h, 6)));
        await using var browser = await scenario.BrowseAsync();
        await browser.SignInAsync(scenario.AdministratorPassword);

        await browser.StartCreationAsync("far", Masters, []);

        var forecast = browser.Page.GetByLabel("Running now").GetByText("the transfers to all hosts need about");
        await Assertions.Expect(forecast.First).ToBeVisibleAsync(new() { Timeout = 180_000 });
        await browser.ShootAsync("slow-link", whole: true);
        await browser.FinishedAsync();
        await Hardened.AssertAsync(scenario.Lab, Masters);
        await ClusterUse.PodsRunAsync(scenario, "h1", Masters);
    }
}
