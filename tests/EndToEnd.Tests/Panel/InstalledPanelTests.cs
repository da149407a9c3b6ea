using ClusterPanel.EndToEnd.Tests.Fixtures;
using Microsoft.Playwright;

namespace ClusterPanel.EndToEnd.Tests;

/// <summary>The panel that tests/package/run has installed on a lab host, with the data of another one.</summary>
public sealed class InstalledPanelTests
{
    [Fact]
    public async Task SignIn_WithThePasswordOfTheOtherPanel_ShowsTheVersion()
    {
        var address = Environment.GetEnvironmentVariable("CLUSTERPANEL_TEST_PANEL") ?? "";
        Assert.SkipWhen(address.Length == 0, "tests/package/run sets CLUSTERPANEL_TEST_PANEL");
        Assert.SkipWhen(Browser.Missing is not null, Browser.Missing ?? "");
        var version = typeof(InstalledPanelTests).Assembly.GetName().Version!.ToString(3);
        await using var browser = await Browser.OpenAsync(address);

        await browser.SignInAsync("a long enough password");
        await browser.Page.GotoAsync("/about");

        await Assertions.Expect(browser.Page.Locator("dd.mono")).ToContainTextAsync(version);
    }
}
