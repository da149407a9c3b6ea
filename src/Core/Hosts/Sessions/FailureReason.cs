using System.Text.RegularExpressions;

namespace ClusterPanel.Core.Hosts;

/// <summary>Finds in the output of a failed command why it failed. The last line is often only advice, or a consequence.</summary>
internal static partial class FailureReason
{
    private const int LastLines = 20;
    private const int MaxErrors = 5;

    /// <summary>kubeadm's preflight errors, or else the first error, or else the last line. Null without output.</summary>
    public static string? Of(IReadOnlyList<string> lines)
    {
        var preflight = lines.Select(l => l.Trim()).Where(l => l.StartsWith("[ERROR ", StringComparison.Ordinal)).Distinct().ToList();
        return preflight.Count > 0
            ? string.Join("; ", preflight.Take(MaxErrors))
            : lines.FirstOrDefault(l => Error().IsMatch(l))
                ?? lines.LastOrDefault(l => !Advice().IsMatch(l))
                ?? (lines.Count > 0 ? lines[^1] : null);
    }

    /// <summary>The lines to show: the last ones, and the first errors before them.</summary>
    public static IReadOnlyList<string> Shorten(IReadOnlyList<string> lines) =>
        lines.Count <= LastLines
            ? lines
            : [.. lines.SkipLast(LastLines).Where(l => Error().IsMatch(l)).Take(MaxErrors), .. lines.TakeLast(LastLines)];

    // How kubeadm, kubectl, docker, ctr, tar, apt, systemctl and programs with logrus begin an error.
    [GeneratedRegex(
        """^\s*(?:\[ERROR |[Ee]rror(?:: | from server| response from | execution phase )|E: |ctr: |tar: |Failed to |Job for \S+ failed |"""
            + """time="[^"]*" level=(?:error|fatal) )""",
        RegexOptions.CultureInvariant
    )]
    private static partial Regex Error();

    [GeneratedRegex(
        """^\s*(?:To see the stack trace of this error|\[preflight\] If you know what you are doing|See "systemctl status )""",
        RegexOptions.CultureInvariant
    )]
    private static partial Regex Advice();
}
