using System.Globalization;
using System.Net;
using System.Text.RegularExpressions;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Monitoring;

/// <summary>Turns the output of <see cref="DiagnosisScripts"/> into values of limited size without secrets.</summary>
internal sealed partial class DiagnosisParser(Redactor redactor, DateTimeOffset now)
{
    // Less than the scripts print, so that the rest of a secret which they have cut in two is not shown.
    private const int LongestText = 600;
    private const int LongestLine = 2000;
    private const long Largest = 1L << 50;

    // kubelet forgets its back-off after the same time.
    private static readonly TimeSpan Recently = TimeSpan.FromMinutes(10);

    public NodeUsage Usage(string output)
    {
        var lines = HostAnswer.Lines(output);
        var inodes = Words("df-i").ToLookup(d => d[0], d => (Used: Size(d[1]), Free: Size(d[2])));
        return new(
            (int)Number("cpus", 65536),
            (int)Number("busy", 100),
            Number("load", Largest) / 100.0,
            Number("MemTotal:", Largest) * 1024,
            Number("MemAvailable:", Largest) * 1024,
            Number("uptime", int.MaxValue),
            [.. Words("df-k").Select(d => new DiskUsage(Clean(d[0]), Size(d[1]) * 1024, Size(d[2]) * 1024, InodesPercent(d[0])))],
            Words("unit").ToDictionary(u => Clean(u[0]), u => Clean(u.ElementAtOrDefault(1) ?? "unknown"))
        );

        long Number(string key, long max) => HostAnswer.Number(key, lines[key].FirstOrDefault(""), 0, max);
        IEnumerable<string[]> Words(string key) => HostAnswer.List(key, lines[key], 16).Select(l => l.Split(' '));
        static long Size(string digits) => HostAnswer.NumberOrZero("df", digits, Largest);
        int? InodesPercent(string mount) =>
            inodes[mount].FirstOrDefault() is { Used: > 0 } i ? (int)(100 * i.Used / (i.Used + i.Free)) : null;
    }

    public IReadOnlyList<NodeCondition> Conditions(string output) =>
        [
            .. Rows(output, 100)
                .Select(row => row.Split('|'))
                .Select(f => new NodeCondition(Text(f[0]), Text(f[1]), Text(f[2]), Text(f[3]), Moment(f[4])))
                .OrderBy(c => c.Type != "Ready"),
        ];

    public IReadOnlyList<WarningEvent> Warnings(string output) =>
        [
            .. Rows(output, DiagnosisScripts.MaxEvents)
                .Select(row => row.Split('|'))
                .Select(f => new WarningEvent(Moment(f[0]), Integer(f[1]), Text(f[2]), Text(f[3]), Text(f[4]), Text(f[5]), Text(f[6])))
                .OrderByDescending(e => e.LastSeen),
        ];

    // A crash tells more than a pod that is not ready only because its node is not, and that more than one that was evicted long ago.
    public IReadOnlyList<PodState> Pods(string output) =>
        [
            .. Rows(output, DiagnosisScripts.MaxPods)
                .Select(row => (Pod: Pod(row), Phase: row.Split('|')[4]))
                .OrderBy(p => (p.Phase == "Failed", !p.Pod.Failing, p.Pod.Container?.ExitCode is null or 0))
                .Select(p => p.Pod),
        ];

    // Before it is split, because a private key has many lines.
    public IReadOnlyList<string> Log(string output) =>
        [
            .. redactor
                .Clean(Hidden().Replace(output, ""))
                .Split('\n', StringSplitOptions.RemoveEmptyEntries)
                .TakeLast(DiagnosisScripts.MaxLines)
                .Select(line => Cut(line, LongestLine)),
        ];

    public string Clean(string text) => Cut(redactor.Clean(Hidden().Replace(text, "")).Trim(), LongestText);

    private PodState Pod(string row)
    {
        var parts = row.Split(' ');
        var f = parts[0].Split('|');
        var (phase, reason, ready, message) = (f[4], f[5], f[6] == "True", f[7]);
        var containers = parts[1..].Select(Container).ToList();
        var unready = containers.Find(c => !c.Ready);
        var crashed = containers.Find(c => c.State.ExitCode is not (null or 0));
        var failing = crashed is { Ready: false } ? crashed : unready ?? crashed;
        var status =
            reason.Length > 0 ? reason
            : failing is { Reason.Length: > 0 } ? failing.Prefix + failing.Reason
            : phase == "Running" && !ready ? "NotReady"
            : phase;
        return new(
            Text(f[0]),
            Text(f[1]),
            Text(f[2]),
            Moment(f[3]),
            Text(status),
            Text(message.Length > 0 ? message : failing?.Message ?? ""),
            containers.Sum(c => c.Restarts),
            phase != "Succeeded" && (!ready || crashed is not null),
            (failing ?? containers.Find(c => c.Prefix.Length == 0))?.State
        );
    }

    private ContainerRow Container(string part)
    {
        var f = part.Split('|');
        var running = f[3].Length == 0;
        var ended = f[5].Length > 0 && (!running || now - Moment(f[7]) < Recently);
        var state = new ContainerState(Text(f[0]), running, ended ? Integer(f[5]) : null, ended ? Text(f[6]) : "");
        return new(state, Ready: f[1] == "true", Restarts: Integer(f[2]), Reason: f[3], Message: f[4], Prefix: f[8]);
    }

    private string Text(string encoded) => Clean(WebUtility.UrlDecode(encoded));

    private static IReadOnlyList<string> Rows(string output, int max) =>
        HostAnswer.List("items", output.Split('\n', StringSplitOptions.RemoveEmptyEntries), max);

    private static int Integer(string text) => (int)HostAnswer.Number("count", text, int.MinValue, int.MaxValue);

    private static DateTimeOffset? Moment(string text) =>
        DateTimeOffset.TryParse(text, CultureInfo.InvariantCulture, out var moment) ? moment : null;

    private static string Cut(string text, int max) =>
        text.Length <= max ? text : text[..(char.IsLowSurrogate(text[max]) ? max - 1 : max)] + "…";

    // Colors, and characters that would control a terminal or reverse the text.
    [GeneratedRegex(@"\e\[[0-9;]{0,32}m|[\p{Cc}\p{Cf}-[\n\t]]", RegexOptions.CultureInvariant)]
    private static partial Regex Hidden();

    private sealed record ContainerRow(ContainerState State, bool Ready, int Restarts, string Reason, string Message, string Prefix);
}
