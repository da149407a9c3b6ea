using System.Text.RegularExpressions;

namespace ClusterPanel.Core.Hosts;

/// <summary>Removes passwords from a list before it is read. One that became an address would be stored, shown and sent to DNS.</summary>
internal static partial class PasswordKeys
{
    private const string Certain = "(?:passw(?:or)?d|passphrase|pwd|密码|口令)";
    private const string Likely = "(?:(?<![a-z])|ssh|sudo|root|api|client)(?:pass|pw|secret|token|(?:private|secret|api)[_-]?key)";
    private const string NoAddress = @"(?![\s,;|""]*(?:\S{1,32}@)?[0-9]+\.[0-9]+\.[0-9]+\.)";

    /// <summary>True for the title of a column with passwords.</summary>
    public static bool IsTitle(string title) => TitlePattern().IsMatch(title);

    /// <summary>True if the line begins with a key and its colon or equals sign.</summary>
    public static bool Begins(string line) => KeyPattern().Match(line.Split(' ', '\t', ',', ';', '|')[0]).Groups["sign"].Success;

    /// <summary>The text before the first key. A password may contain any separator, so it reaches to the end.</summary>
    public static string Remove(string line)
    {
        if (KeyPattern().Match(line) is not { Success: true } key)
        {
            return line;
        }

        // Words without a digit or an address are the rest of a label: "SSH root password".
        var before = line[..(line.AsSpan(0, key.Index).LastIndexOfAny(" \t,;|") + 1)].TrimEnd(' ', '\t', ',', ';', '|');
        return DocumentText.WithoutBullet(before + " ").Any(char.IsAsciiDigit) || HostListReader.HasAddress(before) ? before : "";
    }

    /// <summary>Empties the lines on which the value of a key begins or continues, below the key.</summary>
    public static void RemoveContinuations(string[] lines)
    {
        var (indent, isAwaited) = (int.MaxValue, false);
        for (var i = 0; i < lines.Length; i++)
        {
            var line = PastedText.Plain(lines[i]).TrimEnd();
            var text = line.TrimStart();
            if (text is "" or ['#', ..])
            {
                continue;
            }

            var key = KeyPattern().Match(DocumentText.WithoutEmphasis(text));
            if (key.Groups["sign"].Success)
            {
                var isAlone = Remove(DocumentText.WithoutEmphasis(text)) == "";
                (indent, isAwaited) = (isAlone ? line.Length - text.Length : int.MaxValue, isAlone && key.Result("$'") == "");
            }
            else if (
                ((isAwaited && !text.Contains(' ')) || line.Length - text.Length > indent)
                && !DocumentText.HasIPv4(text)
                && !text.EndsWith(':')
            )
            {
                (lines[i], isAwaited) = ("", false);
            }
            else
            {
                (indent, isAwaited) = (int.MaxValue, false);
            }
        }
    }

    // A host may be called "secret" or "password" if its address follows.
    [GeneratedRegex(
        $@"{Certain}[""']?\s*(?<sign>[:=])"
            + $@"|(?:{Likely}|{Certain}\w{{1,30}})[""']?\s*(?<sign>=|:{NoAddress}(?![0-9]{{1,5}}(?:[\s,;|]|$)))"
            + $@"|(?:(?:^|[\s,;|""_]|--(?:pk-)?)passw(?:or)?d|密码)""?[\s,;|]{NoAddress}",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant
    )]
    private static partial Regex KeyPattern();

    [GeneratedRegex($"{Certain}|{Likely}$", RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex TitlePattern();
}
