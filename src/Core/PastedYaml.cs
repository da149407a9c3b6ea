using System.Text.RegularExpressions;

namespace ClusterPanel.Core;

/// <summary>What YAML brings along from web pages, chats and word processors. Most of it would become part of a key or value.</summary>
internal static partial class PastedYaml
{
    private const RegexOptions Options = RegexOptions.CultureInvariant;

    // Where a value can begin. The limit keeps a line of blanks from taking quadratic time.
    private const string Start = @"(?<=(?:^|[\[{,]|[:-]\s)\s{0,200})";

    // Values in quotation marks, and comments.
    private const string Kept = Start + @"(?:""(?>[^""\\]+|\\.)*""?|'(?>[^']+|'')*'?)|(?<!\S)#.*";

    /// <summary>
    /// The text without code fences, and with ASCII for special blanks, quotation marks and dashes. Lines keep their numbers. Comments,
    /// values in quotation marks and blocks of text stay as they are, but for their indentation.
    /// </summary>
    public static string Clean(string text)
    {
        var lines = Lines(text);
        var (fences, block) = (new List<int>(), int.MaxValue);
        for (var i = 0; i < lines.Length; i++)
        {
            var indentation = Indentation().Match(lines[i]).Value;
            var (blanks, rest) = (Blanks(indentation), lines[i][indentation.Length..]);
            if (rest != "" && blanks.Length <= block)
            {
                rest = CleanLine(rest);
                block = BlockStart().IsMatch(rest) ? blanks.Length + Dashes().Match(rest).Length : int.MaxValue;
                if (IsFence(rest))
                {
                    fences.Add(i);
                }
            }

            lines[i] = blanks + rest;
        }

        Unfence(lines, fences);
        return string.Join('\n', lines);
    }

    /// <summary>What <see cref="Clean"/> would change first, or null. For texts that hosts get as they are.</summary>
    public static Message? FirstFlaw(string text)
    {
        foreach (var (index, (line, clean)) in Lines(text).Zip(Clean(text).Split('\n')).Index())
        {
            if (IsFence(line) && clean == "")
            {
                return YamlMessages.Fence(index + 1);
            }

            if (line.ElementAtOrDefault(line.AsSpan().CommonPrefixLength(clean)) is > '~' and var character)
            {
                return YamlMessages.Character(index + 1, $"U+{(int)character:X4}");
            }
        }

        return null;
    }

    /// <summary>True for a line that begins or ends code in Markdown.</summary>
    public static bool IsFence(string line) => Fence().IsMatch(line);

    private static string[] Lines(string text) =>
        text.TrimStart('\ufeff').Replace("\r\n", "\n", StringComparison.Ordinal).Split('\n', '\r');

    private static string CleanLine(string line)
    {
        line = KeptOrSpecial().Replace(line, m => m.Groups["special"].Success ? Blanks(m.Value) : m.Value);
        line = WideColon().Replace(Bullet().Replace(line, "- "), "$1: ");
        return KeptOrQuoted()
            .Replace(line, m =>
                m.Groups["value"] is { Success: true } v ? $"'{v.Value.Replace("'", "''", StringComparison.Ordinal)}'" : m.Value
            );
    }

    private static string Blanks(string special) => string.Concat(special.Where(char.IsWhiteSpace).Select(c => c == '\t' ? c : ' '));

    // Sentences around the code go too. What looks like YAML stays, so that a misplaced fence loses no field.
    private static void Unfence(string[] lines, List<int> fences)
    {
        foreach (var i in fences is [var first, ..] ? Enumerable.Range(0, first).Where(IsProse).Concat(fences) : [])
        {
            lines[i] = "";
        }

        for (var i = fences.Count > 0 && fences.Count % 2 == 0 ? fences[^1] : lines.Length; i < lines.Length; i++)
        {
            lines[i] = IsProse(i) ? "" : lines[i];
        }

        bool IsProse(int i) => fences.Count % 2 == 0 && !YamlLine().IsMatch(lines[i]);
    }

    [GeneratedRegex(@"^[\t\p{Zs}\p{Cf}]*", Options)]
    private static partial Regex Indentation();

    // Several scripts and emoji need the two joiners.
    [GeneratedRegex(@"(?=[""'#])(?:" + Kept + @")|(?<=[^\x00-\x7f])[\u200c\u200d]|(?<special>[\p{Zs}\p{Cf}-[ ]])", Options)]
    private static partial Regex KeptOrSpecial();

    [GeneratedRegex(
        @"(?=[""'#“”„«‘’‚])(?:"
            + Kept
            + "|"
            + Start
            + @"(?:[“”„«](?<value>[^“”„«»]*)[“”»""]|[‘’‚](?<value>[^‘’‚]*)[‘’'])(?=\s*(?:$|[:,\]}#])))",
        Options
    )]
    private static partial Regex KeptOrQuoted();

    [GeneratedRegex("^[–—−•] ", Options)]
    private static partial Regex Bullet();

    [GeneratedRegex("^((?:- +)?[A-Za-z][A-Za-z0-9_]*)： ?", Options)]
    private static partial Regex WideColon();

    [GeneratedRegex(@"^(?:[^#]*:\s+|(?:-\s+)+)(?:[&!]\S*\s+)?[|>][-+0-9]*\s*(?:#.*)?$", Options | RegexOptions.NonBacktracking)]
    private static partial Regex BlockStart();

    // In "- key: |", the text is indented below the key.
    [GeneratedRegex(@"^(?>(?:- +)+)(?![|>])", Options)]
    private static partial Regex Dashes();

    [GeneratedRegex(@"^[\s\ufeff]*(?>`{3,}|~{3,})[^`]*$", Options)]
    private static partial Regex Fence();

    [GeneratedRegex(@"^(?:\s|-|[a-z]\S*:(?: |$))", Options)]
    private static partial Regex YamlLine();
}
