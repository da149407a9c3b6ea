using System.Text.Json.Nodes;
using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Monitoring;
using ClusterPanel.EndToEnd.Tests.Fixtures;
using Microsoft.Playwright;

namespace ClusterPanel.EndToEnd.Tests;

/// <summary>The pages of health on a laptop and a phone, while two panels write one history.</summary>
[Slow]
public sealed class HistoryInBrowserTests
{
    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(8);
    private readonly List<string> _faults = [];

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task History_PanelAndThenTwoMastersDie_HasEachChangeOnce()
    {
        var missing = Browser.Missing ?? (PostgresServer.Programs is null ? "needs PostgreSQL" : null);
        Assert.SkipWhen(missing is not null, missing ?? "");
        await using var postgres = await PostgresServer.StartAsync(PostgresServer.Programs!);
        await using var scenario = await Scenario.BeginAsync(4, postgres.ConnectionString);
        using var api = await scenario.ApiAsync();
        var hosts = await scenario.AddHostsAsync(await scenario.RootPasswordAsync());
        var creation = await scenario.StartAsync(await scenario.RequestAsync(hosts, 3, Scenario.Simulator!));
        await scenario.EndsAsync(creation, DeploymentStatus.Succeeded, Limit);
        var cluster = $"/clusters/{creation.ClusterId}";
        await using var other = new PanelProcess(scenario.DataDirectory, postgres.ConnectionString) { HasUsers = true };
        await UntilAsync(scenario.Panel, HealthLevel.Healthy);
        await other.StartAsync();
        await using var browser = await Browser.OpenAsync(other.Address);
        await browser.SignInAsync(scenario.AdministratorPassword);
        await LookAsync(browser, cluster, "No problems found.", "healthy");

        await scenario.Lab.DoAsync("kill", "h2");
        await UntilAsync(other, HealthLevel.Degraded);
        await LookAsync(browser, cluster, "Replace h2", "degraded");

        // The history has no gap only if both panels have seen the same health, from the writer's last confirmation to the takeover.
        var seenByBoth = TimeProvider.System.GetUtcNow();
        var confirmed = await PeriodAsync(p => p.ConfirmedAt > seenByBoth, "the confirmation of the period");
        await scenario.Panel.KillAsync();
        await LookAsync(browser, "/hosts", "Failing", "hosts");
        await LookAsync(browser, "/", "Replace h2", "home");
        await PeriodAsync(p => p.Writer != confirmed.Writer, "the takeover of the history");
        await scenario.Lab.DoAsync("kill", "h3");
        var history = await UntilAsync(other, HealthLevel.Down);
        await LookAsync(browser, cluster, "lost its quorum", "down");
        await LookAsync(browser, $"{cluster}/history", "lost its quorum", "time-line");

        Assert.Equal(["Down", "Degraded", "Healthy"], history.OfType<string>().Distinct());
        Assert.Single(history, "Healthy");
        Assert.True(_faults.Count == 0, string.Join('\n', _faults.Distinct()));
        browser.AssertClean();

        async Task<HealthPeriod> PeriodAsync(Func<HealthPeriod, bool> condition, string what)
        {
            await Poll.UntilAsync(async () => condition(await LatestAsync()), what, TimeSpan.FromMinutes(2));
            return await LatestAsync();
        }

        async Task<HealthPeriod> LatestAsync() => Assert.Single(await scenario.Backend.History.ListLatestAsync(Token));

        async Task<List<string?>> UntilAsync(PanelProcess panel, HealthLevel level)
        {
            List<string?> levels = [];
            await Poll.UntilAsync(
                async () =>
                {
                    var answer = await api.GetFromJsonAsync<JsonNode>($"{panel.Address}/api/v1{cluster}/history", Token);
                    levels = [.. answer!["items"]!.AsArray().Select(e => (string?)e!["level"])];
                    return levels[0] == $"{level}";
                },
                $"{level} in the history",
                TimeSpan.FromMinutes(2)
            );
            return levels;
        }
    }

    private async Task LookAsync(Browser browser, string path, string text, string name)
    {
        foreach (var width in (int[])[1366, 390])
        {
            await browser.Page.SetViewportSizeAsync(width, 800);
            await browser.Page.GotoAsync(path);
            await Assertions.Expect(browser.Page.GetByText(text).Last).ToBeVisibleAsync();
            await browser.ShootInBothThemesAsync($"history-{name}-{width}", async () =>
                _faults.AddRange(await browser.FaultsForReadersAsync())
            );
            if (await browser.Page.EvaluateAsync<int>("document.documentElement.scrollWidth") > width)
            {
                _faults.Add($"{name} is wider than {width} px.");
            }
        }
    }
}
