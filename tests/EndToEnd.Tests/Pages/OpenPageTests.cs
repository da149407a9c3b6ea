using System.Net;
using System.Security.Cryptography;
using System.Text.RegularExpressions;
using ClusterPanel.EndToEnd.Tests.Fixtures;
using Microsoft.Playwright;

namespace ClusterPanel.EndToEnd.Tests;

/// <summary>The panel's program and who can connect to it. Needs no lab hosts.</summary>
public sealed class OpenPageTests : IAsyncDisposable
{
    private const string Password = "a long enough password";
    private const string EnterOfAnInputMethod =
        "e => e.dispatchEvent(new KeyboardEvent('keydown', { key: 'Enter', isComposing: true, bubbles: true, cancelable: true }))";
    private readonly string _data = Directory.CreateTempSubdirectory("clusterpanel-e2e-").FullName;

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    public ValueTask DisposeAsync()
    {
        Directory.Delete(_data, recursive: true);
        return ValueTask.CompletedTask;
    }

    [Fact]
    public async Task Page_AccountIsBlockedMeanwhile_ClosesWithinSeconds()
    {
        Assert.SkipWhen(Browser.Missing is not null, Browser.Missing ?? "");
        await using var panel = new PanelProcess(_data, null);
        await panel.StartAsync();
        await using var administrator = await Browser.OpenAsync(panel.Address);
        await administrator.MakeAdministratorAsync(panel.SetupCode!);
        await administrator.Page.GotoAsync("/accounts");
        await administrator.Button("Add account").ClickAsync();
        var dialog = administrator.Page.GetByRole(AriaRole.Dialog);
        await dialog.GetByLabel("User name").FillAsync("igor");
        await dialog.GetByLabel("Role").SelectOptionAsync("Operator");
        await dialog.GetByLabel("Password").FillAsync(Password);
        await administrator.Page.Keyboard.PressAsync("Enter");
        await using var browser = await Browser.OpenAsync(panel.Address);
        var page = browser.Page;
        await page.GotoAsync("/hosts");
        await page.GetByLabel("User name").FillAsync("igor");
        await page.GetByLabel("Password").FillAsync(Password);
        await browser.Button("Sign in").ClickAsync();
        await Assertions.Expect(browser.Button("Add hosts")).ToBeVisibleAsync();

        await administrator.Button("More for igor").ClickAsync();
        await administrator.Page.GetByText("Block", new() { Exact = true }).ClickAsync();
        await administrator.Button("Block account").ClickAsync();
        await Assertions.Expect(administrator.Page.GetByText("Blocked", new() { Exact = true })).ToBeVisibleAsync();

        await Assertions.Expect(page).ToHaveURLAsync(new Regex("/login"), new() { Timeout = 20_000 });

        // A dialog without fields, opened from a menu.
        await administrator.Button("More for igor").ClickAsync();
        await administrator.Page.GetByText("Sign out everywhere").ClickAsync();
        await dialog.Locator(":focus").WaitForAsync(new() { State = WaitForSelectorState.Attached });
        await administrator.Page.Keyboard.PressAsync("Enter");
        await Assertions.Expect(dialog).ToBeHiddenAsync();
    }

    [Fact]
    public async Task SetupPage_InBothThemesAndLanguages_IsAccessibleAndWithoutErrors()
    {
        Assert.SkipWhen(Browser.Missing is not null, Browser.Missing ?? "");
        await using var panel = new PanelProcess(_data, null);
        await panel.StartAsync();
        await using var browser = await Browser.OpenAsync(panel.Address);
        var faults = new List<string>();

        await browser.Page.GotoAsync("/setup");
        await Assertions.Expect(browser.Page.GetByLabel("Setup code")).ToBeVisibleAsync();
        await browser.ShootInBothThemesAsync("page-setup", async () => faults.AddRange(await browser.FaultsForReadersAsync()));

        var page = browser.Page;
        await page.SetExtraHTTPHeadersAsync([new("Accept-Language", "zh-CN,zh;q=0.9,en;q=0.8")]);
        await page.ReloadAsync();
        await Assertions.Expect(page.GetByLabel("密码", new() { Exact = true })).ToHaveAccessibleDescriptionAsync("至少 12 个字符。");
        await browser.ShootAsync("page-setup-zh");
        await browser.Button("English").ClickAsync();
        await page.GetByLabel("Setup code").WaitForAsync();
        await browser.MakeAdministratorAsync(panel.SetupCode!);
        await page.GotoAsync("/accounts");
        await browser.Button("简体中文").ClickAsync();
        await browser.Button("添加账户").ClickAsync();
        await page.GetByLabel("用户名").FillAsync("igor");
        await page.GetByLabel("密码").FillAsync("short");
        Assert.True(await page.GetByLabel("密码").EvaluateAsync<bool>(EnterOfAnInputMethod), "The dialog took the key.");
        await page.GetByLabel("密码").PressAsync("Enter");
        await Assertions.Expect(page.GetByText("密码至少需要 12 个字符。")).ToBeVisibleAsync();
        await Assertions.Expect(browser.Button("关闭")).ToBeVisibleAsync();

        Assert.True(faults.Count == 0, string.Join('\n', faults));
        browser.AssertClean();
    }

    // The text is longer than the default limit for a message from a page. No host is added, because the last line is refused.
    [Fact]
    public async Task HostList_Of2000LinesIsPasted_StaysInTheFieldWithItsError()
    {
        Assert.SkipWhen(Browser.Missing is not null, Browser.Missing ?? "");
        var lines = Enumerable.Range(0, 2000).Select(i => $"worker{i}.example.org\t10.1.{i / 250}.{i % 250 + 1}\tadmin");
        var list = string.Join('\n', lines.Append("last"));
        await using var panel = new PanelProcess(_data, null);
        await panel.StartAsync();
        await using var browser = await Browser.OpenAsync(panel.Address);
        await browser.MakeAdministratorAsync(panel.SetupCode!);
        await browser.Page.GotoAsync("/hosts");
        await browser.Button("Add hosts").ClickAsync();
        var field = browser.Page.GetByLabel("Host list");

        await browser.PasteAsync(field, list);
        await field.PressAsync("End");
        await browser.Button("Add and read keys").ClickAsync();

        await Assertions.Expect(browser.Page.GetByText("Line 2001: ")).ToBeVisibleAsync();
        Assert.Equal(list, await field.InputValueAsync());
        browser.AssertClean();
    }

    [Fact]
    public async Task Page_CannotConnect_SaysSoUntilItCan()
    {
        Assert.SkipWhen(Browser.Missing is not null, Browser.Missing ?? "");
        await using var panel = new PanelProcess(_data, null);
        await panel.StartAsync();
        await using var browser = await Browser.OpenAsync(panel.Address);
        await browser.MakeAdministratorAsync(panel.SetupCode!);
        var page = browser.Page;
        await page.RouteAsync("**/_blazor/negotiate*", route => route.AbortAsync());

        await page.GotoAsync("/hosts");

        await Assertions.Expect(page.GetByText("Connecting to the panel…")).ToBeVisibleAsync();
        await Assertions.Expect(page.GetByText("no connection to the panel")).ToBeVisibleAsync(new() { Timeout = 30_000 });
        await page.ScreenshotAsync(new() { Path = Path.Combine(Repository.Output, "no-connection.png") });
        await page.UnrouteAllAsync();
        await browser.Link("Reload the page").ClickAsync();
        await Assertions.Expect(browser.Button("Add hosts")).ToBeVisibleAsync();
        await Assertions.Expect(page.Locator(".connecting")).ToBeHiddenAsync();
    }

    [Fact]
    public async Task Field_ChangedWhileTheConnectionIsBroken_ReachesThePanelAfterwards()
    {
        Assert.SkipWhen(Browser.Missing is not null, Browser.Missing ?? "");
        await using var panel = new PanelProcess(_data, null);
        await panel.StartAsync();
        await using var browser = await Browser.OpenAsync(panel.Address);
        await browser.MakeAdministratorAsync(panel.SetupCode!);
        await browser.Page.AddInitScriptAsync(
            "window.WebSocket = class extends WebSocket { constructor(...a) { super(...a); window.connection = this; } }"
        );
        await browser.Page.GotoAsync("/hosts");
        await browser.Button("Add hosts").ClickAsync();
        var field = browser.Page.GetByLabel("Host list");
        var page = browser.Page;
        await page.Locator(".mud-dialog :focus").WaitForAsync(new() { State = WaitForSelectorState.Attached });

        await WhileBrokenAsync(async () =>
        {
            await field.FillAsync("web1 10.0.0.21");
            await field.PressAsync("Enter");
            await field.PressSequentiallyAsync("last");
            await field.BlurAsync();
        });
        await field.ClickAsync();
        await field.PressAsync("Control+Enter");
        await Assertions.Expect(page.GetByText("Line 2: ")).ToBeVisibleAsync();

        await page.GotoAsync("/apply");
        await page.GetByLabel("(prune)").WaitForAsync();
        await WhileBrokenAsync(() => page.GetByLabel("(prune)").CheckAsync());
        await Assertions.Expect(page.GetByLabel("Powered off")).ToBeVisibleAsync();

        await page.GotoAsync("/packages/build");
        var version = await page.Locator("label:has([name=version]) strong").Nth(1).InnerTextAsync();
        await WhileBrokenAsync(async () =>
        {
            await page.GetByRole(AriaRole.Radio).Nth(2).CheckAsync();
            await page.GetByRole(AriaRole.Radio).Nth(1).CheckAsync();
            await page.GetByLabel("Pod network").SelectOptionAsync("own");
        });
        await Assertions.Expect(page.GetByLabel("Manifest of the pod network")).ToBeVisibleAsync();
        await Assertions.Expect(page.GetByLabel("Version", new() { Exact = true })).ToHaveValueAsync(version);

        async Task WhileBrokenAsync(Func<Task> change)
        {
            await page.EvaluateAsync("() => { window.broken = connection; broken.send = () => {}; }");
            await change();
            await page.EvaluateAsync("broken.close()");
            await Poll.UntilAsync(() => page.EvaluateAsync<bool>("connection !== broken"), "a new connection", TimeSpan.FromMinutes(1));
        }
    }

    [Fact]
    public async Task Listen_AtAnAddress_ServesThePrintedCertificateAndNothingWithoutTls()
    {
        await using var panel = new PanelProcess(_data, null);
        var address = $"127.0.0.1:{new Uri(panel.Address).Port}";
        await panel.StartAsync($"--listen={address}");
        string? served = null;
        using var handler = new HttpClientHandler
        {
            ServerCertificateCustomValidationCallback = (_, certificate, _, _) =>
            {
                served = certificate!.GetCertHashString(HashAlgorithmName.SHA256);
                return true;
            },
        };
        using var client = new HttpClient(handler);

        var page = await client.GetAsync($"https://{address}/setup", Token);

        Assert.Equal(HttpStatusCode.OK, page.StatusCode);
        Assert.All(page.Headers.GetValues("Set-Cookie"), c => Assert.Contains("; secure", c, StringComparison.OrdinalIgnoreCase));
        var printed = panel.Output.Split('\n').Single(l => l.StartsWith("Certificate SHA-256: ", StringComparison.Ordinal))[
            "Certificate SHA-256: ".Length..
        ];
        Assert.Equal(printed.Replace(":", "", StringComparison.Ordinal), served, ignoreCase: true);
        using var plain = new HttpClient();
        await Assert.ThrowsAsync<HttpRequestException>(() => plain.GetAsync($"http://{address}/setup", Token));
    }
}
