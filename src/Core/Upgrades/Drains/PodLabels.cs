using System.Text.RegularExpressions;

namespace ClusterPanel.Core.Upgrades;

/// <summary>Labels and selectors as kubectl's JSONPath prints them: as JSON, or before 1.19 like <c>map[app:web]</c>.</summary>
internal static partial class PodLabels
{
    /// <summary>The labels, each as <c>KEY:VALUE</c>.</summary>
    public static IReadOnlyList<string> Of(string labels) => [.. Label().Matches(Plain(labels)).Select(m => m.Value)];

    /// <summary>Parses a selector into a test of a pod's labels. A missing one selects no pod, and an empty one all.</summary>
    public static Predicate<IReadOnlyList<string>> Selector(string selector)
    {
        var plain = Plain(selector);
        var required = Of(MatchLabels().Match(plain).Groups[1].Value);
        var expressions = Expression()
            .Matches(plain)
            .Select(e => Test(e.Groups[1].Value + ":", e.Groups[2].Value, e.Groups[3].Value))
            .ToList();
        return labels => plain != "" && required.All(labels.Contains) && expressions.TrueForAll(holds => holds(labels));
    }

    private static Predicate<IReadOnlyList<string>> Test(string prefix, string operation, string values)
    {
        var listed = operation is "In" or "NotIn" ? values.Split(' ').ToHashSet() : null;
        return labels =>
            labels.Any(l => l.StartsWith(prefix, StringComparison.Ordinal) && listed?.Contains(l[prefix.Length..]) != false)
            == (operation is "In" or "Exists");
    }

    // Keys and values cannot contain the characters in which the two formats differ.
    private static string Plain(string text) =>
        text.Replace("map[", "[", StringComparison.Ordinal)
            .Replace("\"", "", StringComparison.Ordinal)
            .Replace('{', '[')
            .Replace('}', ']')
            .Replace(',', ' ');

    [GeneratedRegex(@"(?<![\w./-])[\w./-]+:[\w.-]*", RegexOptions.CultureInvariant)]
    private static partial Regex Label();

    [GeneratedRegex(@"matchLabels:\[([^\]]*)", RegexOptions.CultureInvariant)]
    private static partial Regex MatchLabels();

    [GeneratedRegex(@"(?<!matchLabels:)\[key:([\w./-]+) operator:(\w+)(?: values:\[([^\]]*))?", RegexOptions.CultureInvariant)]
    private static partial Regex Expression();
}
