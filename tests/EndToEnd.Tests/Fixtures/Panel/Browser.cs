using System.Collections.Concurrent;
using System.Text;
using System.Text.RegularExpressions;
using Deque.AxeCore.Commons;
using Microsoft.Playwright;

namespace ClusterPanel.EndToEnd.Tests.Fixtures;

/// <summary>Debian's Chromium, headless, with one window. Errors on the page or in its console fail the test that ends with them.</summary>
internal sealed class Browser : IAsyncDisposable
{
    private const string Program = "/usr/bin/chromium";
    private const string FirstPassword = "a long enough password";

    // After a change of the theme, text has its new color at once, but backgrounds fade. axe would measure the contrast in between.
    // It gets ten log lines of each kind. On a busy machine, a whole log blocks the page so long that the panel closes its connection.
    private const string FindFaults = """
        async () => {
          const fading = () => document.getAnimations().filter(a => a instanceof CSSTransition && a.playState === 'running');
          while (fading().length > 0) {
            fading().forEach(a => a.finish());
          }

          const kinds = Map.groupBy(document.querySelectorAll('.log-line'), line => line.className);
          const exclude = [...kinds.values()].flatMap(lines => lines.slice(5, -5));
          return (await axe.run({ exclude }, { resultTypes: ['violations'] })).violations
            .filter(v => v.impact === 'serious' || v.impact === 'critical')
            .map(v => `${v.help} (${v.id}): ${v.nodes.slice(0, 3).map(n => n.html).join(', ')}`);
        }
        """;

    private static readonly string Starter = Path.Combine(Repository.Root, "tests", "EndToEnd.Tests", "Fixtures", "Panel", "chromium");

    private static readonly string[] Arguments =
    [
        "--no-sandbox",
        "--disable-gpu",
        "--disable-quic",
        "--no-first-run",
        "--disable-background-networking",
        "--disable-component-update",
        "--disable-sync",
    ];

    // Page.RunAxe would open another page for each run, and send everything that is correct there and back.
    private static readonly string Axe = $"() => {new BundledAxeScriptProvider().GetScript()}";

    private readonly IPlaywright _playwright;
    private readonly IBrowser _browser;
    private readonly List<string> _problems = [];
    private readonly ConcurrentQueue<string> _frames = [];

    private Browser(IPlaywright playwright, IBrowser browser, IPage page)
    {
        _playwright = playwright;
        _browser = browser;
        Page = page;
        page.Console += (_, message) =>
        {
            if (message.Type == "error")
            {
                _problems.Add(message.Text);
            }
        };
        page.PageError += (_, error) => _problems.Add(error);
        page.WebSocket += (_, socket) =>
            socket.FrameReceived += (_, frame) => _frames.Enqueue(frame.Text ?? Encoding.Latin1.GetString(frame.Binary ?? []));
    }

    public static string? Missing => File.Exists(Program) ? null : "needs Chromium: apt-get install chromium";

    public IPage Page { get; }

    /// <summary>What the panel sent to pages over SignalR. It renders all pages this way, except those of the user's own account.</summary>
    public IReadOnlyCollection<string> Frames => _frames;

    public static async Task<Browser> OpenAsync(string address, string? timeZone = null)
    {
        var playwright = await Playwright.CreateAsync();
        var browser = await playwright.Chromium.LaunchAsync(new() { ExecutablePath = Starter, Args = Arguments });
        var page = await browser.NewPageAsync(
            new()
            {
                BaseURL = address,
                TimezoneId = timeZone,
                ViewportSize = new() { Width = 1440, Height = 900 },
                AcceptDownloads = true,
                IgnoreHTTPSErrors = true,
                // Without a GPU, animations of open pages keep a core busy.
                ReducedMotion = ReducedMotion.Reduce,
            }
        );
        page.SetDefaultTimeout(60_000);
        Assertions.SetDefaultExpectTimeout(60_000);
        return new Browser(playwright, browser, page);
    }

    public ILocator Button(string name) => Page.GetByRole(AriaRole.Button, new() { Name = name, Exact = true });

    public ILocator Link(string name) => Page.GetByRole(AriaRole.Link, new() { Name = name, Exact = true });

    /// <summary>
    /// Pastes from the clipboard. <c>FillAsync</c> inserts line by line, and thousands block the page until its connection ends.
    /// </summary>
    public async Task PasteAsync(ILocator field, string text)
    {
        await Page.Context.GrantPermissionsAsync(["clipboard-write"]);
        await Page.EvaluateAsync("text => navigator.clipboard.writeText(text)", text);
        // A dialog that has just opened can still move the focus.
        await Poll.UntilAsync(
            async () =>
            {
                await field.PressAsync("Control+V");
                return await field.InputValueAsync() != "";
            },
            "the pasted text",
            TimeSpan.FromMinutes(1)
        );
    }

    public async Task ShootAsync(string name, bool whole = false)
    {
        if (whole)
        {
            // The header moves with the page.
            await Page.EvaluateAsync("scrollTo(0, 0)");
        }

        await Page.ScreenshotAsync(
            new()
            {
                Path = Path.Combine(Repository.Output, name + ".png"),
                FullPage = whole,
                Animations = ScreenshotAnimations.Disabled,
            }
        );
    }

    /// <summary>The page in the light theme and in the dark one, with what is to be checked in both.</summary>
    public async Task ShootInBothThemesAsync(string name, Func<Task>? check = null)
    {
        await ShootAsync(name, whole: true);
        await (check?.Invoke() ?? Task.CompletedTask);
        await UseThemeAsync("dark", "light");
        await ShootAsync(name + "-dark", whole: true);
        await (check?.Invoke() ?? Task.CompletedTask);
        await UseThemeAsync("light", "dark");
    }

    private async Task UseThemeAsync(string theme, string other)
    {
        if (await Button($"Use the {theme} theme").CountAsync() > 0)
        {
            await Button($"Use the {theme} theme").ClickAsync();
            await Assertions.Expect(Button($"Use the {other} theme")).ToBeVisibleAsync();
        }
        else
        {
            // Pages of the user's own account have no such button.
            await Page.EvaluateAsync($"clusterPanelTheme.set('{theme}')");
        }
    }

    /// <summary>The serious and critical accessibility problems that axe finds on the page.</summary>
    public async Task<IEnumerable<string>> FaultsForReadersAsync()
    {
        if (!await Page.EvaluateAsync<bool>("'axe' in window"))
        {
            await Page.EvaluateAsync(Axe);
        }

        return await Page.EvaluateAsync<string[]>(FindFaults);
    }

    /// <summary>The first visit: creates the first administrator, who is signed in afterwards.</summary>
    public async Task MakeAdministratorAsync(string setupCode)
    {
        await Page.GotoAsync("/");
        await Assertions.Expect(Page.GetByRole(AriaRole.Heading, new() { Name = "First administrator" })).ToBeVisibleAsync();
        await Page.GetByLabel("Setup code").FillAsync(setupCode);
        await Page.GetByLabel("User name").FillAsync("admin");
        await Page.GetByLabel("Password", new() { Exact = true }).FillAsync(FirstPassword);
        await Page.GetByLabel("Confirm password").FillAsync(FirstPassword);
        await Button("Create administrator").ClickAsync();
        await Assertions.Expect(Page).ToHaveURLAsync(new Regex("/$"));
        await RepeatWhenAskedAsync(FirstPassword);
    }

    /// <summary>Signs in as admin.</summary>
    public async Task SignInAsync(string password)
    {
        await Page.GotoAsync("/login");
        await Page.GetByLabel("User name").FillAsync("admin");
        await Page.GetByLabel("Password").FillAsync(password);
        await Button("Sign in").ClickAsync();
        await Assertions.Expect(Page.GetByRole(AriaRole.Heading, new() { Name = "Home" })).ToBeVisibleAsync();
        await RepeatWhenAskedAsync(password);
    }

    // After 15 minutes, some actions ask for the password again. Which one does depends on the speed of the machine.
    private Task RepeatWhenAskedAsync(string password) =>
        Page.AddLocatorHandlerAsync(Page.Locator("[role=dialog] [autocomplete=current-password]"), async field =>
        {
            await field.FillAsync(password);
            await field.PressAsync("Enter");
        });

    /// <summary>Sets the role of a host in the table of the wizard, and waits until the panel has received it.</summary>
    public async Task ChooseRoleAsync(string host, string role)
    {
        var label = Page.Locator("label").Filter(new() { Has = Page.GetByLabel($"{host}: {role}", new() { Exact = true }) });
        await label.ClickAsync();
        await Assertions.Expect(label).ToHaveClassAsync("on");
    }

    /// <summary>Waits for the end of the preflight checks, and accepts their warnings if there are any.</summary>
    public async Task AcceptWarningsAsync()
    {
        await Assertions.Expect(Button("Check again")).ToBeEnabledAsync(new() { Timeout = 120_000 });
        var accept = Page.GetByLabel("I accept these warnings");
        if (await accept.CountAsync() > 0)
        {
            await accept.CheckAsync();
        }
    }

    /// <summary>
    /// Checks that neither the page nor its console has an error. The message contains them completely, while that of a collection would be
    /// truncated.
    /// </summary>
    public void AssertClean() => Assert.True(_problems.Count == 0, string.Join('\n', _problems));

    public async ValueTask DisposeAsync()
    {
        await LeaveTracesAsync();
        await _browser.DisposeAsync();
        _playwright.Dispose();
    }

    // The screen at the end of the test, to find out why it failed.
    private async Task LeaveTracesAsync()
    {
        var name = $"end-of-{TestContext.Current.TestMethod?.MethodName}";
        await File.WriteAllLinesAsync(Path.Combine(Repository.Output, name + ".txt"), [Page.Url, .. _problems]);
        try
        {
            await ShootAsync(name);
        }
        catch (PlaywrightException)
        {
            // A page that cannot be rendered any more must not hide why the test failed.
        }
    }
}
