using System.Globalization;
using ClusterPanel.EndToEnd.Tests.Fixtures;

namespace ClusterPanel.EndToEnd.Tests;

/// <summary>A request of a visitor.</summary>
/// <param name="At">Its start, in seconds after the action's start.</param>
internal sealed record Visit(string Url, double At, double Seconds, string Result)
{
    public bool IsOk => Result == "ok";
}

/// <summary>Clients outside the cluster. Each starts ten requests a second, and gives a request three seconds.</summary>
internal static class Visitors
{
    /// <summary>The requests from the action's start until some seconds after its end.</summary>
    public static async Task<List<Visit>> DuringAsync(IReadOnlyList<string> urls, Func<Task> action, int after)
    {
        var folder = Directory.CreateTempSubdirectory();
        var files = urls.Select((_, index) => Path.Combine(folder.FullName, $"answers-{index}")).ToList();
        var clients = urls.Zip(files, RunAsync).ToList();
        double start;
        try
        {
            await Poll.UntilAsync(() => Task.FromResult(files.TrueForAll(File.Exists)), "the first answers", TimeSpan.FromMinutes(2));
            start = LabApplication.Now;
            await action();
            var end = LabApplication.Now + after;
            await Poll.UntilAsync(() => Task.FromResult(LabApplication.Now > end), "the last request", TimeSpan.FromMinutes(5));
        }
        finally
        {
            files.ForEach(file => File.WriteAllText($"{file}.stop", ""));
            await Task.WhenAll(clients);
            folder.Delete(recursive: true);
        }

        var visits =
            from client in urls.Zip(await Task.WhenAll(clients))
            from line in client.Second.Split('\n', StringSplitOptions.RemoveEmptyEntries)
            let words = line.Split(' ')
            select new Visit(client.First, Number(words[0]) - start, Number(words[1]), words[2]);
        return [.. visits.Where(visit => visit.At >= 0)];
    }

    /// <summary>A line for each URL.</summary>
    public static string Describe(IEnumerable<Visit> visits) =>
        string.Join(
            '\n',
            visits
                .GroupBy(v => v.Url)
                .Select(same =>
                    $"{same.Key}: {same.Count(v => !v.IsOk)} of {same.Count()} failed, "
                    + $"slower than 0.4 s for {same.Where(v => v.Seconds > 0.4).Select(v => v.At).DefaultIfEmpty().Max():0} s"
                    + string.Concat(same.Where(v => !v.IsOk).Take(8).Select(v => $" [{v.At:0.0} {v.Result}]"))
                )
        );

    private static Task<string> RunAsync(string url, string file) =>
        Shell.RunAsync(
            Path.Combine(Repository.Root, "lab", "hosts"),
            ["outside", Path.Combine(Repository.Root, "lab", "requests"), url, file, "3"],
            TimeSpan.FromHours(1)
        );

    private static double Number(string text) => double.Parse(text, CultureInfo.InvariantCulture);
}
