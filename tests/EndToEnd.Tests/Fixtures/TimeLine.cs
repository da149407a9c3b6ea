using System.Globalization;
using System.Net;
using ClusterPanel.Core.Engine;

namespace ClusterPanel.EndToEnd.Tests.Fixtures;

/// <summary>A picture of a deployment, for benchmarks: a row for each stage, in which a line for each host shows when it worked.</summary>
internal static class TimeLine
{
    private const int TitleWidth = 340;
    private const int SecondWidth = 4;
    private const int LineHeight = 5;
    private const int Grid = 30;

    /// <summary>Writes it as an SVG file to the output folder.</summary>
    /// <returns>The path of the file.</returns>
    public static async Task<string> DrawAsync(Scenario scenario, Deployment ended, string name)
    {
        var plan = await scenario.Backend.Journal.ReadPlanAsync(ended.Id, CancellationToken.None);
        var attempts = await scenario.Backend.Journal.ListAttemptsAsync(ended.Id, CancellationToken.None);
        var hosts = plan.Stages.SelectMany(s => s.Hosts).Select(h => h.Member).DistinctBy(m => m.HostId).ToList();
        var (started, end) = (ended.StartedAt!.Value, ended.EndedAt!.Value);
        var rowHeight = Math.Max(16, (hosts.Count + 1) * LineHeight);
        var (width, height) = (X(end) + 20, (plan.Stages.Count + 2) * rowHeight);
        List<string> shapes =
        [
            .. hosts.Select((h, i) => Text(TitleWidth + i * 120, 12, h.HostName, Color(i))),
            .. Enumerable
                .Range(0, (int)(end - started).TotalSeconds / Grid + 1)
                .Select(i => i * Grid)
                .SelectMany(s =>
                    new[]
                    {
                        Box(TitleWidth + s * SecondWidth, rowHeight, 1, height, "#ddd", ""),
                        Text(TitleWidth + s * SecondWidth + 3, height - 4, $"{s} s", "#666"),
                    }
                ),
        ];
        foreach (var (row, stage) in plan.Stages.Index())
        {
            var top = (row + 1) * rowHeight;
            shapes.Add(Text(4, top + 12, stage.Title.English, "#000"));
            shapes.AddRange(
                attempts
                    .Where(a => a.Stage == stage.Key)
                    .Select(a =>
                    {
                        var (host, from, to) = (hosts.FindIndex(h => h.HostId == a.HostId), a.StartedAt, a.EndedAt ?? end);
                        var what = string.Create(
                            CultureInfo.InvariantCulture,
                            $"{stage.Title}, {hosts[host].HostName}: {(to - from).TotalSeconds:0.0} s"
                        );
                        return Box(X(from), top + host * LineHeight, Math.Max(1, X(to) - X(from)), LineHeight - 1, Color(host), what);
                    })
            );
        }

        var file = Path.Combine(Repository.Output, $"time-line-{name}.svg");
        await File.WriteAllTextAsync(
            file,
            string.Create(
                CultureInfo.InvariantCulture,
                $"""
                <svg xmlns="http://www.w3.org/2000/svg" width="{width:0}" height="{height}" font-family="sans-serif" font-size="12">
                <rect width="100%" height="100%" fill="#fff"/>
                {string.Join('\n', shapes)}
                </svg>

                """
            )
        );
        return file;

        double X(DateTimeOffset time) => TitleWidth + (time - started).TotalSeconds * SecondWidth;

        string Color(int host) => string.Create(CultureInfo.InvariantCulture, $"hsl({360 * host / hosts.Count} 65% 42%)");
    }

    private static string Box(double x, double y, double width, double height, string color, string title) =>
        string.Create(
            CultureInfo.InvariantCulture,
            $"""<rect x="{x:0.0}" y="{y:0}" width="{width:0.0}" height="{height:0}" fill="{color}"><title>{Encode(title)}</title></rect>"""
        );

    private static string Text(double x, double y, string text, string color) =>
        string.Create(CultureInfo.InvariantCulture, $"""<text x="{x:0}" y="{y:0}" fill="{color}">{Encode(text)}</text>""");

    private static string Encode(string text) => WebUtility.HtmlEncode(text);
}
