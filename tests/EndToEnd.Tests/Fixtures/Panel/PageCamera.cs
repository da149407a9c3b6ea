using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace ClusterPanel.EndToEnd.Tests.Fixtures;

/// <summary>Writes a page to <c>output/tour</c> in both languages, themes and widths, and collects what a program can find wrong.</summary>
internal sealed class PageCamera(Browser browser)
{
    private readonly IPage _page = browser.Page;

    public SortedSet<string> Faults { get; } = [];

    /// <summary>Begins and ends in English, on the wide screen.</summary>
    public async Task InBothLanguagesAsync(Func<Task> look)
    {
        foreach (var next in (string[])["zh-Hans", "en"])
        {
            await look();
            await _page.Locator(".language-switch").ClickAsync();
            await Expect(_page.Locator($"html[lang={next}] h1")).ToBeVisibleAsync();
        }
    }

    /// <summary>Writes what the screen shows to <c>output/pictures</c>.</summary>
    public async Task PictureAsync(string name)
    {
        await LoadedAsync();
        await _page.Mouse.MoveAsync(0, 0);
        await browser.ShootAsync($"pictures/{name}{(await _page.GetAttributeAsync("html", "lang") == "en" ? "" : ".zh-CN")}");
    }

    public async Task LookAsync(string name)
    {
        await LoadedAsync();
        name = $"tour/{name}.{await _page.GetAttributeAsync("html", "lang")}";
        await ShootAsync($"{name}.1366.light", withAxe: true);
        await File.WriteAllTextAsync(Path.Combine(Repository.Output, $"{name}.txt"), await _page.InnerTextAsync("body"));
        await UseThemeAsync("dark");
        await ShootAsync($"{name}.1366.dark", withAxe: false);
        await ResizeAsync(390);
        await ShootAsync($"{name}.390.dark", withAxe: true);
        await UseThemeAsync("light");
        await ShootAsync($"{name}.390.light", withAxe: false);
        await ResizeAsync(1366);
    }

    public async Task ResizeAsync(int width)
    {
        await _page.SetViewportSizeAsync(width, 800);
        await Expect(_page.Locator(width == 390 ? ".mud-drawer--open" : ".mud-drawer--closed")).ToHaveCountAsync(0);
    }

    public async Task LoadedAsync()
    {
        await Expect(_page.Locator("h1")).ToBeVisibleAsync();
        await Expect(_page.Locator("p.muted[role=status] > .spinner")).ToHaveCountAsync(0, new() { Timeout = 120_000 });
    }

    private async Task UseThemeAsync(string theme)
    {
        // Plain HTML pages have no button.
        await _page.EvaluateAsync(
            "t => { const b = document.querySelector('.theme-switch'); b ? b.click() : clusterPanelTheme.set(t); }",
            theme
        );
        await Expect(_page.Locator("html")).ToHaveAttributeAsync("data-theme", theme);
    }

    private async Task ShootAsync(string name, bool withAxe)
    {
        await browser.ShootAsync(name, whole: true);
        Faults.UnionWith((withAxe ? await browser.FaultsForReadersAsync() : []).Select(f => $"{name}: {f}"));
        if (await _page.EvaluateAsync<int>("document.documentElement.scrollWidth - innerWidth") is > 0 and var excess)
        {
            Faults.Add($"{name}: {excess} px wider than the screen");
        }
    }
}
