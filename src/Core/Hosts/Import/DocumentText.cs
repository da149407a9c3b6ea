using System.Text.RegularExpressions;

namespace ClusterPanel.Core.Hosts;

/// <summary>What a list brings along from a document: code fences, bullets, numbers and emphasis.</summary>
internal static partial class DocumentText
{
    /// <summary>Empties code fences and the text around them. The lines keep their numbers.</summary>
    /// <param name="keep">True for a line that counts even outside the fences.</param>
    public static string[] Unfenced(string[] lines, Func<string, bool> keep)
    {
        // If a fence is missing, nothing says which side is the code.
        var arePairs = lines.Count(PastedYaml.IsFence) is > 0 and var count && count % 2 == 0;
        var (result, isInside) = (new string[lines.Length], false);
        foreach (var (i, line) in lines.Index())
        {
            var isFence = PastedYaml.IsFence(line);
            isInside ^= isFence;
            result[i] = !isFence && (isInside || !arePairs || keep(line)) ? line : "";
        }

        return result;
    }

    public static string WithoutBullet(string line) => BulletPattern().Replace(line, "");

    public static string WithoutEmphasis(string line) =>
        line.Replace("`", "", StringComparison.Ordinal).Replace("**", "", StringComparison.Ordinal);

    public static bool HasIPv4(string line) => IPv4Pattern().IsMatch(line);

    // Word's bullets are private characters. "1.example.org" is a name, so a blank must follow the dot.
    [GeneratedRegex(
        @"^\s*(?:[-*+>]\s+(?:\[[ xX]\]\s)?|[•·‣◦▪■●○\uf0a7\uf0b7]|[0-9]{1,4}\.\s|\(?[0-9]{1,4}\))\s*",
        RegexOptions.CultureInvariant
    )]
    private static partial Regex BulletPattern();

    [GeneratedRegex(@"[0-9]\.[0-9]{1,3}\.[0-9]{1,3}\.[0-9\[]", RegexOptions.CultureInvariant)]
    private static partial Regex IPv4Pattern();
}
