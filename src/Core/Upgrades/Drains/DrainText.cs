using System.Text.RegularExpressions;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Upgrades;

/// <summary>What the scripts of drains and of their checks share.</summary>
internal static class DrainText
{
    private const int MaxLines = 20_000;
    private const int LongestLine = 32 * 1024;
    private const int ShownNames = 50;

    // Created once, and not for each line of a long answer.
    private static readonly Message Word = UpgradesMessages.ObjectWord;

    /// <summary>The API of evictions. Kubernetes 1.22 has both, and can have older masters during an upgrade.</summary>
    public static (string, object) Policy(int minor) => ("POLICY", minor >= 23 ? "policy/v1" : "policy/v1beta1");

    /// <summary>The fields of the lines <c>KIND A|B|C</c> that have this many. The last field can contain anything.</summary>
    /// <exception cref="FormatException">There are too many lines, or one is impossible.</exception>
    public static IReadOnlyList<string[]> Lines(string output, string kind, int fields) =>
        HostAnswer.List(
            UpgradesMessages.ObjectList,
            Regex
                .Matches(output, $"^{kind} .*", RegexOptions.Multiline | RegexOptions.CultureInvariant)
                .Select(m => m.Value)
                .Order(StringComparer.Ordinal)
                .Select(l => HostAnswer.Text(Word, l[(kind.Length + 1)..], LongestLine).Trim().Split('|', fields))
                .Where(f => f.Length == fields),
            MaxLines
        );

    /// <summary>A field that users see, shortened.</summary>
    public static string Shown(string field) => field.Length <= 600 ? field : field[..600];

    /// <summary>The first of these names, and how many others there are.</summary>
    public static Message Some(IReadOnlyList<string> names)
    {
        var first = string.Join(", ", names.Order(StringComparer.Ordinal).Take(ShownNames));
        return names.Count > ShownNames ? DrainMessages.AndOthers(first, names.Count - ShownNames) : first;
    }

    /// <exception cref="FormatException">The number is too large.</exception>
    public static long Count(string field) => HostAnswer.NumberOrZero(Word, field, int.MaxValue);
}
