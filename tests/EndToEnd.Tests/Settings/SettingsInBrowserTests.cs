using ClusterPanel.EndToEnd.Tests.Fixtures;
using Microsoft.Playwright;

namespace ClusterPanel.EndToEnd.Tests;

/// <summary>The pages for settings and edits by hand, with a real Kubernetes.</summary>
[Slow]
public sealed class SettingsInBrowserTests
{
    private const string KubeletFile = "/var/lib/kubelet/config.yaml";
    private const string OwnFile = "/etc/kubernetes/files/note";

    private readonly List<string> _faults = [];

    [Fact]
    public async Task OneMaster_SettingsChangeAndEditsAreKeptOrReverted_HostAgrees()
    {
        Assert.SkipWhen(Browser.Missing is not null, Browser.Missing ?? "");
        var package = await RealPackage.OfAsync("1.34");
        await using var scenario = await Scenario.BeginAsync(1);
        var id = await UpgradeLab.CreateAsync(scenario, await scenario.AddHostsAsync(await scenario.RootPasswordAsync()), 1, package);
        await using var browser = await scenario.BrowseAsync();
        await browser.MakeAdministratorAsync(scenario.Panel.SetupCode!);
        var (page, secret) = (browser.Page, Guid.NewGuid().ToString());
        await scenario.Lab.RunAsync("h1", $"printf 'podPidsLimit: 4321\\nregistryBurst: 77\\n' >> {KubeletFile}");

        await page.GotoAsync($"/clusters/{id}");
        await browser.Link("Settings").ClickAsync();
        // The edits move the form when they appear.
        await Assertions.Expect(page.GetByRole(AriaRole.Radiogroup)).ToHaveCountAsync(2, new() { Timeout = 180_000 });
        await page.GetByLabel("Write an audit log").CheckAsync();
        await Assertions.Expect(page.GetByLabel("Audit policy")).ToBeVisibleAsync();
        await browser.Button("Configure kubelet on some nodes").ClickAsync();
        await page.GetByLabel("YAML or JSON").FillAsync("maxPod: 150");
        await page.Locator(".node-choice input").CheckAsync();
        await browser.Button("Add file").ClickAsync();
        await page.GetByLabel("Path", new() { Exact = true }).FillAsync(OwnFile);
        await page.Locator("[aria-label='File 1'] [type=file]")
            .SetInputFilesAsync(
                new FilePayload
                {
                    Name = "note",
                    MimeType = "text/plain",
                    Buffer = System.Text.Encoding.UTF8.GetBytes(secret),
                }
            );
        await Assertions.Expect(page.GetByText("New content")).ToBeVisibleAsync();
        await browser.Button("Add registry").ClickAsync();
        await page.GetByLabel("Registry", new() { Exact = true }).FillAsync("registry.test");
        await browser.Button("Review plan").ClickAsync();
        await Assertions.Expect(page.Locator("[aria-label$='patches'] .field-error")).ToContainTextAsync("maxPod");
        await LookAsync(browser, "settings-form");

        await browser.Button("Remove Registry 1").ClickAsync();
        await Assertions.Expect(browser.Button("Remove Registry 1")).ToHaveCountAsync(0);
        await page.GetByLabel("YAML or JSON").FillAsync("maxPods: 150");
        await page.Locator("[role=radiogroup][aria-label*=registryBurst]").GetByLabel("Revert").CheckAsync();
        await browser.Button("Review plan").ClickAsync();
        await Assertions.Expect(page.Locator(".diff")).ToContainTextAsync("podPidsLimit");
        await LookAsync(browser, "settings-plan");
        await StartAsync(browser);
        Assert.Equal(secret, await scenario.Lab.RunAsync("h1", $"test -s /var/log/kubernetes/audit/audit.log && cat {OwnFile}"));
        Assert.Equal("maxPods: 150\npodPidsLimit: 4321", await KubeletAsync());

        await scenario.Lab.RunAsync("h1", $"sed -i 's/^maxPods:.*/maxPods: 99/' {KubeletFile}");
        await page.GotoAsync($"/clusters/{id}");
        var revert = page.Locator("a[aria-label^='Revert'][aria-label*=maxPods]");
        await Assertions.Expect(revert).ToBeVisibleAsync(new() { Timeout = 180_000 });
        await LookAsync(browser, "settings-edits");
        await revert.ClickAsync();
        await StartAsync(browser);
        Assert.Equal("maxPods: 150\npodPidsLimit: 4321", await KubeletAsync());

        Assert.DoesNotContain(browser.Frames, f => f.Contains(secret, StringComparison.Ordinal));
        Assert.True(_faults.Count == 0, string.Join('\n', _faults));
        browser.AssertClean();

        async Task<string> KubeletAsync() =>
            (await scenario.Lab.RunAsync("h1", $"grep -E '^(maxPods|podPidsLimit|registryBurst):' {KubeletFile} | sort")).Trim();
    }

    // The panel asks for the password if the sign-in was some minutes ago.
    private static async Task StartAsync(Browser browser)
    {
        await browser.Button("Change settings").ClickAsync();
        var password = browser.Page.GetByLabel("Your password");
        await Assertions.Expect(password.Or(browser.Page.Locator(".log"))).ToBeVisibleAsync(new() { Timeout = 180_000 });
        if (await password.IsVisibleAsync())
        {
            await password.FillAsync("a long enough password");
            await browser.Button("Confirm").ClickAsync();
        }

        await browser.FinishedAsync();
    }

    private async Task LookAsync(Browser browser, string name)
    {
        await browser.Page.SetViewportSizeAsync(390, 800);
        await browser.ShootInBothThemesAsync($"{name}-narrow");
        await browser.Page.SetViewportSizeAsync(1366, 768);
        await browser.ShootInBothThemesAsync(name, async () => _faults.AddRange(await browser.FaultsForReadersAsync()));
    }
}
