using System.Diagnostics;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;

namespace ClusterPanel.EndToEnd.Tests.Fixtures;

/// <summary>Treats a cluster as its user would on the command line: reads the first finding, and runs the command below it.</summary>
internal sealed class Doctor(Scenario scenario, HttpClient api, Guid id)
{
    private static readonly CancellationToken None = CancellationToken.None;
    private readonly string _log = Path.Combine(Repository.Output, $"doctor-{id:N}.log");

    public Guid Id => id;

    /// <summary>Waits until the first finding matches, and returns the seconds. No page shows the cluster meanwhile.</summary>
    public async Task<double> FindsAsync(string pattern, string remedy)
    {
        var watch = Stopwatch.StartNew();
        await UntilAsync($"\"{pattern}\" with {remedy}", health =>
            health["findings"] is JsonArray and [{ } first, ..]
            && Regex.IsMatch($"{first["text"]}", pattern)
            && $"{first["remedy"]}" == remedy
        );
        return watch.Elapsed.TotalSeconds;
    }

    /// <summary>The same for any of the findings.</summary>
    public async Task<double> HasAsync(string pattern, string remedy)
    {
        var watch = Stopwatch.StartNew();
        await UntilAsync($"\"{pattern}\" with {remedy}", health =>
            health["findings"]!.AsArray().Any(f => Regex.IsMatch($"{f!["text"]}", pattern) && $"{f["remedy"]}" == remedy)
        );
        return watch.Elapsed.TotalSeconds;
    }

    /// <summary>Runs the first command that doctor prints, and returns its seconds.</summary>
    public async Task<double> HealsAsync()
    {
        var (code, output) = await RunAsync("doctor");
        Assert.Equal(1, code);
        var watch = Stopwatch.StartNew();
        var command = output.Split('\n').First(l => l.StartsWith("  clusterpanel ", StringComparison.Ordinal)).Trim().Split(' ');
        (code, output) = await RunAsync([.. command[1..], "--yes"]);
        Assert.True(code == 0, output);
        return watch.Elapsed.TotalSeconds;
    }

    /// <summary>Waits until the cluster is healthy, and returns null. If a finding stays, returns doctor's first command.</summary>
    public async Task<string[]?> AdviceAsync()
    {
        var last = "";
        var since = DateTimeOffset.UtcNow;
        await UntilAsync("a steady health", health =>
        {
            var now = $"{health["level"]} {health["findings"]!.AsArray().FirstOrDefault()?["code"]}";
            since = now == last ? since : DateTimeOffset.UtcNow;
            last = now;
            var steady = now.StartsWith("Healthy", StringComparison.Ordinal) ? 10 : 45;
            return DateTimeOffset.UtcNow - since > TimeSpan.FromSeconds(steady);
        });
        var (code, output) = await RunAsync("doctor");
        var command = output.Split('\n').FirstOrDefault(l => l.StartsWith("  clusterpanel ", StringComparison.Ordinal));
        Assert.True(code == 0 || command is not null, output);
        return code == 0 ? null : command!.Trim().Split(' ')[1..];
    }

    public async Task IsHealthyAsync()
    {
        await UntilAsync("Healthy", health => $"{health["level"]}" == "Healthy");
        var (code, output) = await RunAsync("doctor");
        Assert.True(code == 0, output);
    }

    public async Task<string> SucceedsAsync(params string[] arguments)
    {
        var (code, output) = await RunAsync(arguments);
        Assert.True(code == 0, output);
        return output;
    }

    public async Task<(int Code, string Output)> RunAsync(params string[] arguments)
    {
        var (code, output) = await RunWithoutLogAsync(arguments);
        await NoteAsync($"clusterpanel {string.Join(' ', arguments)}: {code}\n{output}");
        return (code, output);
    }

    /// <summary>For commands that read or print a secret.</summary>
    public async Task<(int Code, string Output)> RunWithoutLogAsync(string[] arguments, string input = "")
    {
        string[] login =
        [
            $"CLUSTERPANEL_URL={scenario.Panel.Address}",
            $"CLUSTERPANEL_TOKEN={api.DefaultRequestHeaders.Authorization!.Parameter}",
        ];
        var (code, output, error) = await Shell.TryAsync(
            "env",
            [.. login, "dotnet", PanelProcess.Program, .. arguments],
            TimeSpan.FromMinutes(12),
            input
        );
        return (code, output + error);
    }

    public Task NoteAsync(string text) => File.AppendAllTextAsync(_log, $"{DateTimeOffset.UtcNow:HH:mm:ss} {text}\n", None);

    private Task UntilAsync(string what, Func<JsonNode, bool> condition) =>
        Poll.UntilAsync(
            async () => condition(await ReadAsync()),
            async () => $"{what}. The API has {await ReadAsync()}",
            TimeSpan.FromMinutes(3)
        );

    private async Task<JsonNode> ReadAsync() => (await api.GetFromJsonAsync<JsonNode>($"api/v1/clusters/{id}", None))!["health"]!;
}
