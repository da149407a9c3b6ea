using ClusterPanel.EndToEnd.Tests.Fixtures;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.Logging;

namespace ClusterPanel.EndToEnd.Tests;

/// <summary>The browser of the other tests, which run while other labs start and end.</summary>
public sealed class BrowserTests
{
    // Chromium opens six connections to a server, so the other requests wait for one.
    [Fact]
    public async Task Requests_LabStartsWhileTheyWait_AreAnswered()
    {
        Assert.SkipWhen((Browser.Missing ?? LabHosts.Missing) is not null, Browser.Missing ?? LabHosts.Missing ?? "");
        var started = new TaskCompletionSource<string>();
        var builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        await using var server = builder.Build();
        server.Urls.Add("http://127.0.0.1:0");
        server.MapGet("/", () => "page");
        server.MapGet("/late/{number}", () => started.Task);
        await server.StartAsync(TestContext.Current.CancellationToken);
        await using var browser = await Browser.OpenAsync(server.Urls.Single());
        await browser.Page.GotoAsync("/");
        await browser.Page.EvaluateAsync(
            "() => { window.answers = Array.from({ length: 10 }, (_, n) => fetch(`/late/${n}`).then(r => r.text(), e => e.message)); }"
        );

        await using var lab = await LabHosts.UpAsync(1);
        started.SetResult("answer");

        Assert.Equal(Enumerable.Repeat("answer", 10), await browser.Page.EvaluateAsync<string[]>("Promise.all(answers)"));
    }

    [Theory]
    [InlineData(0)]
    [InlineData(100)]
    public async Task FaultsForReaders_OnePaleLineAmongOthers_FindsIt(int others)
    {
        Assert.SkipWhen(Browser.Missing is not null, Browser.Missing ?? "");
        await using var browser = await Browser.OpenAsync("http://localhost");
        var lines = string.Concat(Enumerable.Repeat("<p class='log-line'>text</p>", others));
        await browser.Page.SetContentAsync($"{lines}<p class='log-line pale' style='color: #eee'>text</p>{lines}");

        Assert.Contains(await browser.FaultsForReadersAsync(), f => f.Contains("color-contrast", StringComparison.Ordinal));
    }
}
