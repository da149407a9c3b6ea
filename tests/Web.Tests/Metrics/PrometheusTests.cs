using System.Diagnostics;
using System.Text.RegularExpressions;

namespace ClusterPanel.Web.Tests.Metrics;

/// <summary>The distribution's Prometheus, with the files of <c>examples/prometheus</c>.</summary>
public sealed partial class PrometheusTests(ScrapedPanel panel) : IClassFixture<ScrapedPanel>
{
    private static CancellationToken Stop => Xunit.TestContext.Current.CancellationToken;

    [Fact]
    public async Task Promtool_MetricsAndRules_FindsNoProblem()
    {
        await PromtoolAsync(await panel.ScrapeAsync(), "check", "metrics");
        await PromtoolAsync("", "check", "rules", "--lint-fatal", "examples/prometheus/alerts.yml");
        await PromtoolAsync("", "test", "rules", "tests/prometheus/alerts.test.yml");
    }

    [Fact]
    public async Task Prometheus_ScrapesThePanel_RaisesAnAlertAndEndsIt()
    {
        await panel.ScrapeAsync();
        var (examples, folder) = (Path.Combine(SourceTree.Root(), "examples", "prometheus"), panel.DataDirectory);
        var settings = (await File.ReadAllTextAsync($"{examples}/prometheus.yml", Stop))
            .Replace("panel.example.com", panel.Root.Authority, StringComparison.Ordinal)
            .Replace("https", "http", StringComparison.Ordinal)
            .Replace("30s", "2s", StringComparison.Ordinal);
        await File.WriteAllTextAsync($"{folder}/prometheus.yml", settings + "global: {evaluation_interval: 200ms}\n", Stop);
        await File.WriteAllTextAsync($"{folder}/clusterpanel.token", panel.Token + "\n", Stop);
        File.Copy($"{examples}/alerts.yml", $"{folder}/alerts.yml");
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(Stop);
        limit.CancelAfter(TimeSpan.FromMinutes(2));
        using var prometheus = Start(
            "prometheus",
            $"--config.file={folder}/prometheus.yml",
            $"--storage.tsdb.path={folder}/tsdb",
            "--web.listen-address=127.0.0.1:0"
        );
        try
        {
            using var http = new HttpClient { BaseAddress = await AddressAsync(prometheus, limit.Token) };
            await UntilAsync(http, """ALERTS{alertname="EtcdAlarm",alertstate="firing",cluster="prod",alarm="NOSPACE"}""", limit.Token);

            await panel.ScrapeAsync(v => v with { Health = null });

            await UntilAsync(http, """up == 1 unless on () ALERTS{alertname="EtcdAlarm"}""", limit.Token);
        }
        finally
        {
            prometheus.Kill();
            await prometheus.WaitForExitAsync(Stop);
        }
    }

    private static async Task<Uri> AddressAsync(Process prometheus, CancellationToken stop)
    {
        var log = "";
        while (!ListeningPattern().IsMatch(log))
        {
            log += (await prometheus.StandardError.ReadLineAsync(stop) ?? throw new InvalidOperationException(log)) + "\n";
        }

        return new Uri($"http://{ListeningPattern().Match(log).Groups[1]}");
    }

    private static async Task UntilAsync(HttpClient http, string query, CancellationToken stop)
    {
        using var timer = new PeriodicTimer(TimeSpan.FromMilliseconds(200));
        while (await timer.WaitForNextTickAsync(stop))
        {
            using var response = await http.GetAsync($"/api/v1/query?query={Uri.EscapeDataString(query)}", stop);
            if ((await response.Content.ReadAsStringAsync(stop)).Contains("\"metric\"", StringComparison.Ordinal))
            {
                return;
            }
        }
    }

    private static async Task PromtoolAsync(string input, params string[] arguments)
    {
        using var promtool = Start("promtool", arguments);
        await promtool.StandardInput.WriteAsync(input.AsMemory(), Stop);
        promtool.StandardInput.Close();
        var output = await Task.WhenAll(promtool.StandardOutput.ReadToEndAsync(Stop), promtool.StandardError.ReadToEndAsync(Stop));
        await promtool.WaitForExitAsync(Stop);
        Assert.True(promtool.ExitCode == 0, string.Concat(output));
    }

    private static Process Start(string name, params string[] arguments)
    {
        var program = Path.Combine(SourceTree.Root(), "artifacts", "prometheus", name);
        Assert.SkipUnless(File.Exists(program), "needs Prometheus: run tests/prometheus/unpack");
        return Process.Start(
            new ProcessStartInfo(program, arguments)
            {
                WorkingDirectory = SourceTree.Root(),
                RedirectStandardInput = true,
                RedirectStandardOutput = true,
                RedirectStandardError = true,
            }
        )!;
    }

    [GeneratedRegex(@"""Listening on"".* address=(\S+)", RegexOptions.CultureInvariant)]
    private static partial Regex ListeningPattern();
}
