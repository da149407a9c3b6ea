using System.Text.Json;
using System.Text.RegularExpressions;
using ClusterPanel.Web.Api.Contracts;

namespace ClusterPanel.Web.Commands;

/// <summary>The diagnosis of a node or a cluster in a few lines, for findings that no command heals.</summary>
/// <param name="get">Reads a route below that of the cluster.</param>
internal sealed partial class DoctorDiagnosis(Func<string, Task<JsonElement>> get)
{
    private const int MaxLines = 5;
    private const int LongestLine = 300;

    /// <summary>Reads all sources at once. One that fails, or needs another role, gives its reason instead.</summary>
    public async Task<IReadOnlyList<string>> ReadAsync(HealthFinding finding, ClusterMember? node)
    {
        var parts = await Task.WhenAll(node is null ? ReadClusterParts() : ReadNodeParts(node, ProgramOf(finding)));
        List<string> lines =
        [
            // Without the cluster's API, several parts have the same reason.
            .. parts
                .Where(p => p.Lines.Count > 0)
                .GroupBy(p => string.Join('\n', p.Lines))
                .SelectMany(same => same.First().Lines.Select(Indent).Prepend($"  {string.Join(", ", same.Select(p => p.Title))}:")),
        ];
        return lines.Count > 0 ? lines : ["  The diagnosis shows no failing pod and no warning event."];
    }

    private static string ProgramOf(HealthFinding finding) =>
        (finding.Code?.Split('.').ElementAtOrDefault(1) ?? "") switch
        {
            "EtcdMemberFailed" or "EtcdFailed" => "etcd",
            _ when Exit().Match(finding.Text) is { Success: true } exit => exit.Groups[1].Value,
            "ApiServerFailed" or "NoApiServer" => "kube-apiserver",
            "Holders" => "clusterpanel-floating-ip",
            "GatewayHolders" or "NoGatewayHolder" => "clusterpanel-gateway-ip",
            var code when code.StartsWith("Balancer", StringComparison.Ordinal) => "clusterpanel-apilb",
            _ => "kubelet",
        };

    // A cluster's text must not pass for a line with a command.
    private static string Indent(string text) =>
        "    " + (text.Length > LongestLine ? text[..LongestLine] + "…" : text).ReplaceLineEndings(" ").TrimEnd(' ', ':');

    private static IEnumerable<string> Describe(IEnumerable<PodAnswer> pods) =>
        pods.Where(p => p.Failing)
            .Select(p => $"{p.Namespace}/{p.Name}{(p.Node.Length > 0 ? $" on {p.Node}" : "")}: {p.Status}: {p.Message}");

    private static IEnumerable<string> Describe(IEnumerable<EventAnswer> events) =>
        events
            .DistinctBy(e => (e.Namespace, e.Name, e.Reason))
            .Select(e => $"{e.LastSeen?.ToLocalTime():HH:mm} {e.Kind} {e.Name}: {e.Reason}: {e.Message}".TrimStart());

    private static async Task<Part> PartAsync(string title, Func<Task<IEnumerable<string>>> read)
    {
        try
        {
            List<string> lines = [.. await read()];
            return new(title, lines.Count > MaxLines ? [.. lines.Take(MaxLines), $"and {lines.Count - MaxLines} more"] : lines);
        }
        catch (Exception e) when (e is CommandException or TimeoutException)
        {
            return new(title, [$"Not read: {e.Message}"]);
        }
    }

    private Task<Part>[] ReadClusterParts() =>
        [
            PartAsync("Failing system pods", async () => Describe(await GetAsync<PodAnswer[]>("failing-pods"))),
            PartAsync("Warning events", async () => Describe(await GetAsync<EventAnswer[]>("warnings"))),
        ];

    private Task<Part>[] ReadNodeParts(ClusterMember node, string program)
    {
        var route = $"nodes/{node.HostId}";
        var pods = GetAsync<PodAnswer[]>($"{route}/pods");
        return
        [
            PartAsync("Conditions", async () =>
                (await GetAsync<ConditionAnswer[]>($"{route}/conditions"))
                    .Where(c => c.Type == "Ready" || c.Status == "True")
                    .Select(c => $"{c.Type}={c.Status}: {c.Message}")
            ),
            PartAsync("Failing pods", async () => Describe(await pods)),
            PartAsync("Warning events", async () =>
            {
                var (events, own) = (await GetAsync<EventAnswer[]>("warnings"), await pods);
                return Describe(
                    events.Where(e =>
                        e.Kind == "Node" ? e.Name == node.NodeName : own.Any(p => (p.Namespace, p.Name) == (e.Namespace, e.Name))
                    )
                );
            }),
            PartAsync($"Last lines of {program}", async () =>
                (await GetAsync<LastLinesAnswer>($"{route}/logs/{program}")).Lines.Where(l => !StackOrUsage().IsMatch(l)).TakeLast(MaxLines)
            ),
        ];
    }

    private async Task<T> GetAsync<T>(string route) => (await get(route)).Deserialize<T>(PanelClient.Json)!;

    [GeneratedRegex(@"\b(containerd|docker|kubelet|etcd|kube-(?:apiserver|controller-manager|scheduler)) (?:exits|does not run)")]
    private static partial Regex Exit();

    // What Go programs print after their error.
    [GeneratedRegex(@"^(?:\s|\\t|goroutine \d|created by |\S+\(.*\)$|\S+\.(?:go|s):\d+(?: |$))")]
    private static partial Regex StackOrUsage();

    private sealed record Part(string Title, IReadOnlyList<string> Lines);
}
