namespace ClusterPanel.Core.Tests.Steps;

/// <summary>
/// What hosts receive for each Kubernetes version: configurations, units and commands. Each text has the lines that differ from the
/// version before it. The golden files of the steps contain those of the first one.
/// </summary>
internal static class VersionTexts
{
    public static readonly string[] Versions =
    [
        Samples.OldVersion,
        "v1.22.17",
        "v1.26.15",
        "v1.28.0",
        "v1.31.0",
        "v1.34.0",
        "v1.35.0",
        "v1.36.0",
        "v1.37.0",
        "v1.38.0",
    ];

    public static IEnumerable<(string Version, string Text)> Differences() =>
        Versions.Zip(Versions[1..], (previous, version) => (version, Compare(previous, version)));

    private static string Compare(string previous, string version)
    {
        var (before, now) = (Lines(previous), Lines(version));
        var differences = before
            .Keys.Union(now.Keys)
            .Select(k => (Key: k, Lines: Difference(before.GetValueOrDefault(k, []), now.GetValueOrDefault(k, []))))
            .Where(d => d.Lines.Count > 0)
            .Select(d => $"#### {d.Key}\n{string.Join('\n', d.Lines)}\n");

        return $"#### {version}, compared with {previous}\n\n{string.Join('\n', differences)}";
    }

    private static List<string> Difference(string[] before, string[] now) =>
        [.. before.Except(now).Select(l => $"- {l}"), .. now.Except(before).Select(l => $"+ {l}")];

    // On the first master and the first worker of each stage.
    private static Dictionary<string, string[]> Lines(string version) =>
        Samples
            .Stages(version)
            .SelectMany(s => s.Hosts.DistinctBy(h => h.Member.Role), (stage, host) => (stage.Step, Host: host))
            .SelectMany(w => w.Host.Commands, (w, command) => (Key: $"{w.Step}/{command.Key} on {w.Host.Member.HostName}", command.Script))
            .ToDictionary(c => c.Key, c => c.Script.Replace(version[1..], "VERSION", StringComparison.Ordinal).Split('\n'));
}
