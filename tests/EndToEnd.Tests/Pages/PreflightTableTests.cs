using ClusterPanel.Core.Access;
using ClusterPanel.Core.Hosts;
using ClusterPanel.EndToEnd.Faults;
using ClusterPanel.EndToEnd.Tests.Fixtures;
using Microsoft.Playwright;

namespace ClusterPanel.EndToEnd.Tests;

/// <summary>The preflight table with few and with many hosts. Needs no lab hosts, because the panel gets descriptions of them.</summary>
[Slow]
public sealed class PreflightTableTests : IAsyncDisposable
{
    private const int Most = 300;
    private static readonly HostKey Key = new("ssh-ed25519", "SHA256:RXm/ruZ0eTzRXKwi1AQEDynB0VgHQ2ac9KPSFdf/YnA");

    private readonly string _data = Directory.CreateTempSubdirectory("clusterpanel-e2e-").FullName;

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    public ValueTask DisposeAsync()
    {
        Directory.Delete(_data, recursive: true);
        return ValueTask.CompletedTask;
    }

    [Fact]
    public async Task Preflight_Of3And30And300Hosts_ShowsThemInBothThemes()
    {
        Assert.SkipWhen(Browser.Missing is not null, Browser.Missing ?? "");
        Assert.SkipWhen(
            Scenario.Simulator is null,
            LabHosts.Missing ?? "needs the simulator: run it by ./test, which sets CLUSTERPANEL_SIMULATOR_PACKAGE"
        );
        var facts = Enumerable.Range(1, Most).ToDictionary(i => $"n{i}", Facts);
        var plan = new FaultPlan(Directory.CreateDirectory(Path.Combine(_data, "faults")).FullName);
        plan.Write([]);
        plan.WriteFacts(facts.Where(f => f.Key != "n25").ToDictionary());
        await using var panel = new PanelProcess(_data, null) { FaultFolder = Path.Combine(_data, "faults") };
        await panel.StartAsync();
        await SeedAsync(facts);
        await using var browser = await Browser.OpenAsync(panel.Address);
        await browser.MakeAdministratorAsync(panel.SetupCode!);
        var page = browser.Page;

        await RunPreflightAsync(browser, 3);
        await Assertions.Expect(page.GetByRole(AriaRole.Columnheader, new() { Name = "n3", Exact = true })).ToBeVisibleAsync();
        await browser.ShootInBothThemesAsync("preflight-3-hosts");

        await RunPreflightAsync(browser, 30);
        await Assertions.Expect(page.GetByText("30 of 30 hosts")).ToBeVisibleAsync();
        await browser.ShootInBothThemesAsync("preflight-30-hosts");

        await RunPreflightAsync(browser, Most);
        await Assertions.Expect(page.GetByText("Hosts 1–100 of 300")).ToBeVisibleAsync();
        await browser.ShootInBothThemesAsync("preflight-300-hosts");
        browser.AssertClean();
    }

    private static string Address(int number) => $"10.20.{number / 250}.{number % 250 + 1}";

    // Every tenth host has too little memory, and its neighbor has swap.
    private static string Facts(int number)
    {
        var own = (number % 10) switch
        {
            2 => "memory 524288\n",
            3 => "swap /swapfile\n",
            _ => "",
        };
        return own + SampleFacts.Of($"n{number}", Address(number));
    }

    private async Task SeedAsync(Dictionary<string, string> facts)
    {
        await using var backend = await PanelBackend.OpenAsync(_data, null);
        await backend.Packages.RegisterAsync(Scenario.Simulator!, Token);
        var credential = await backend.Credentials.AddAsync(
            "root",
            "root",
            CredentialKind.Password,
            new CredentialSecrets { Password = Canaries.NewPassword() },
            null,
            Token
        );
        var hosts = Enumerable
            .Range(1, Most)
            .Select(i => new Host
            {
                Name = $"n{i}",
                Address = Address(i),
                CredentialId = credential.Id,
                TrustedKey = Key,
                SeenKey = Key,
                Facts = HostFactsScript.Parse($"n{i}", new CommandResult(0, facts[$"n{i}"], ""), TimeProvider.System.GetUtcNow()),
            });
        await backend.Inventory.AddAsync([.. hosts], Actor.Panel.Did("test.seed", "the test"), Token);
    }

    private static async Task RunPreflightAsync(Browser browser, int hosts)
    {
        var page = browser.Page;
        await page.GotoAsync("/about");
        await page.EvaluateAsync("sessionStorage.clear()");
        await page.GotoAsync("/clusters/new");
        await page.GetByLabel("Cluster name").FillAsync("first");
        await browser.Button("Next").ClickAsync();
        await ChooseAsync(browser, "n1", "masters", "1");
        await ChooseAsync(browser, $"n[2-{hosts}]", "workers", $"{hosts - 1}");
        await browser.Button("Next").ClickAsync();
        await Assertions.Expect(browser.Button("Change network and certificates")).ToBeVisibleAsync();
        await browser.Button("Run preflight").ClickAsync();
        await Assertions.Expect(browser.Button("Check again")).ToBeEnabledAsync(new() { Timeout = 120_000 });
        await page.GetByText("Results of all").ClickAsync();
    }

    // Waits for the number of hosts with this role, because the page sets the field to its previous text until then.
    private static async Task ChooseAsync(Browser browser, string hosts, string role, string count)
    {
        await browser.Page.GetByLabel("Addresses, ranges or names").FillAsync(hosts);
        await browser.Button($"Use as {role}").ClickAsync();
        var counts = browser.Page.Locator(".summary dd.count");
        await Assertions.Expect(role == "masters" ? counts.First : counts.Last).ToHaveTextAsync(count);
    }
}
