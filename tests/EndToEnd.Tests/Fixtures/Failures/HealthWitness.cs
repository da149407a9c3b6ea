using System.Diagnostics;
using System.Text.Json.Nodes;
using ClusterPanel.Core.Monitoring;

namespace ClusterPanel.EndToEnd.Tests.Fixtures;

/// <summary>
/// Follows a cluster's health through the API, pages and a webhook. Collects mismatches, because a run takes too long to find only one.
/// </summary>
internal sealed class HealthWitness(Scenario scenario, Guid id, HttpClient api, WebhookReceiver receiver) : IAsyncDisposable
{
    private static readonly CancellationToken None = CancellationToken.None;

    private readonly string _log = Path.Combine(Repository.Output, $"health-of-{TestContext.Current.TestMethod?.MethodName}.log");
    private readonly List<string> _mismatches = [];
    private HealthLevel _level = HealthLevel.Healthy;
    private DateTimeOffset _healthyAt;
    private int _told;

    private List<WebhookPost> News => [.. receiver.Posts.Where(p => p.Type.StartsWith("health.", StringComparison.Ordinal)).Skip(_told)];

    /// <summary>Adds the webhook, and waits until the cluster is healthy.</summary>
    public static async Task<HealthWitness> BeginAsync(Scenario scenario, Guid id)
    {
        var (api, receiver) = (await scenario.ApiAsync(), await WebhookReceiver.StartAsync(None));
        scenario.Panel.HasUsers = true;
        using var added = await api.PostAsJsonAsync(
            "api/v1/notifications/channels",
            new
            {
                name = "ops",
                kind = "Webhook",
                url = receiver.Url,
            },
            None
        );
        Assert.True(added.IsSuccessStatusCode, await added.Content.ReadAsStringAsync(None));
        var witness = new HealthWitness(scenario, id, api, receiver);
        await witness.BecomesAsync(HealthLevel.Healthy);
        witness._healthyAt = DateTimeOffset.UtcNow;
        return witness;
    }

    /// <summary>Asserts that the history has no alarm after the first time since then at which the cluster was healthy.</summary>
    public static async Task AssertNoNewAlarmAsync(Scenario scenario, Guid id, DateTimeOffset since)
    {
        var periods = await scenario.Backend.History.ListAsync(id, since, None);
        var levels = periods.Select(p => p.Level).SkipWhile(l => l != HealthLevel.Healthy).Distinct();
        Assert.True(levels.Count() == 1, string.Join('\n', periods.Select(Show)));
    }

    /// <summary>Cuts a host's power, and returns the seconds from the start of that command until the health shows.</summary>
    public async Task<double> KillAsync(string host, HealthLevel level, Browser? browser = null)
    {
        var watch = Stopwatch.StartNew();
        await Task.WhenAll(scenario.Lab.DoAsync("kill", host), BecomesAsync(level, browser));
        return watch.Elapsed.TotalSeconds;
    }

    /// <summary>Waits for a health in the API, or on the page that a browser has open.</summary>
    public async Task BecomesAsync(HealthLevel level, Browser? browser = null)
    {
        _level = level;
        await ExpectAsync($"{level}", async () =>
            browser is null ? $"{(await ReadAsync())["level"]}" == $"{level}" : await HasLevelAsync(browser)
        );
    }

    /// <summary>Expects one notification, and one finding in the API and on the pages.</summary>
    public async Task AlarmsAsync(Browser browser, string name, string text, string remedy)
    {
        await IsToldAsync("health.changed");
        await ExpectAsync($"only \"{text}\" with {remedy}", async () =>
            // A test that restarts the pods of the DNS can leave them on one node.
            (await ReadAsync())["findings"]!
                .AsArray()
                .Where(f =>
                    $"{f!["remedy"]}" != "SpreadDns" && $"{f["key"]}" is not (HealthFinding.VersionKey or HealthFinding.PlainSecretsKey)
                )
                .ToList()
                is [{ } only]
            && $"{only["text"]}".StartsWith(text, StringComparison.Ordinal)
            && $"{only["remedy"]}" == remedy);
        await ShowsAsync(browser, name);
        await ExpectAsync("the finding on the page", () => browser.Page.Locator(".finding", new() { HasText = text }).IsVisibleAsync());
    }

    /// <summary>Expects a healthy cluster, and one notification of the end. The history must have no other health.</summary>
    public async Task RecoversAsync()
    {
        var worst = _level;
        await BecomesAsync(HealthLevel.Healthy);
        await IsToldAsync("health.recovered");
        await HadOnlyAsync(worst, worst == HealthLevel.Down ? HealthLevel.Degraded : worst);
    }

    /// <summary>Expects that the cluster has been healthy all the time, and that nobody was told otherwise.</summary>
    public async Task StayedHealthyAsync()
    {
        await BecomesAsync(HealthLevel.Healthy);
        await ExpectAsync("a working webhook", () => Task.FromResult(receiver.Posts.Any(p => p.Type == "deployment.succeeded")));
        await HadOnlyAsync();
    }

    /// <summary>Takes screenshots of the pages that show health, and stays on the cluster's.</summary>
    public async Task ShowsAsync(Browser browser, string name)
    {
        (string Name, string Path)[] pages =
        [
            ("home", "/"),
            ("clusters", "/clusters"),
            ("hosts", "/hosts"),
            ("history", $"/clusters/{id}/history"),
            ("cluster", $"/clusters/{id}"),
        ];
        foreach (var page in pages)
        {
            await browser.Page.GotoAsync(page.Path);
            await ExpectAsync($"{_level} on {page.Path}", () =>
                page.Name == "hosts" ? browser.Link("h1").IsVisibleAsync() : HasLevelAsync(browser)
            );
            await browser.ShootAsync($"health-{name}-{page.Name}", whole: true);
        }
    }

    public void AssertNoMismatch()
    {
        _mismatches.AddRange(News.Select(p => $"Unexpected notification: {p.Body}"));
        Assert.True(_mismatches.Count == 0, string.Join('\n', _mismatches));
    }

    public async ValueTask DisposeAsync()
    {
        api.Dispose();
        await receiver.DisposeAsync();
    }

    private static string Show(HealthPeriod period) =>
        $"{period.From:HH:mm:ss} {period.Level}: {string.Join(" | ", period.Findings.Select(f => f.Text))}";

    private async Task HadOnlyAsync(params HealthLevel[] levels)
    {
        var periods = (await scenario.Backend.History.ListAsync(id, _healthyAt, None)).Where(p => p.From > _healthyAt).ToList();
        _healthyAt = DateTimeOffset.UtcNow;
        _mismatches.AddRange(
            periods.Where(p => p.Level != HealthLevel.Healthy && !levels.Contains(p.Level)).Select(p => $"Wrong: {Show(p)}")
        );
        await File.AppendAllLinesAsync(_log, periods.Select(p => "  " + Show(p)), None);
    }

    private async Task IsToldAsync(string type)
    {
        await ExpectAsync($"{type} with {_level}", () => Task.FromResult(News.Exists(IsIt)));
        var news = News;
        _told += news.Count;
        _mismatches.AddRange(news.Except(news.Where(IsIt).Take(1)).Select(p => $"Unexpected notification: {p.Body}"));
        await File.AppendAllLinesAsync(_log, news.Select(p => "  " + p.Body), None);

        bool IsIt(WebhookPost post) => post.Type == type && post.Text("data.health") == $"{_level}";
    }

    private Task<bool> HasLevelAsync(Browser browser) =>
        browser.Page.Locator(".status", new() { HasTextRegex = new($"{_level}") }).First.IsVisibleAsync();

    // This route does not count as a look at the cluster.
    private async Task<JsonNode> ReadAsync() => (await api.GetFromJsonAsync<JsonNode>($"api/v1/clusters/{id}", None))!["health"]!;

    private async Task ExpectAsync(string what, Func<Task<bool>> condition)
    {
        var watch = Stopwatch.StartNew();
        try
        {
            await Poll.UntilAsync(
                condition,
                async () => $"{what}. The API has {(await ReadAsync()).ToJsonString()}",
                TimeSpan.FromMinutes(3)
            );
        }
        catch (TimeoutException e)
        {
            _mismatches.Add(what = e.Message);
        }

        await File.AppendAllTextAsync(_log, $"{DateTimeOffset.UtcNow:HH:mm:ss} after {watch.Elapsed.TotalSeconds:0.0} s: {what}\n", None);
    }
}
