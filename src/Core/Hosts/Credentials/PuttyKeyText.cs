using System.Globalization;
using System.Text.RegularExpressions;

namespace ClusterPanel.Core.Hosts;

/// <summary>Reads pasted private keys in PuTTY's format, as <see cref="PrivateKeyText"/> does for the others.</summary>
internal static partial class PuttyKeyText
{
    /// <summary>The beginning of every such file.</summary>
    public const string Beginning = "PuTTY-User-Key-File-";

    private const int Width = 64;

    /// <inheritdoc cref="PrivateKeyText.Read(string)"/>
    public static (string Text, Message? Problem) Read(string pasted)
    {
        // The comment may contain a backslash, and the key's checksum covers it.
        var key = KeyFile().Match(pasted);
        key = key.Success ? key : KeyFile().Match(PrivateKeyText.Unescape(pasted));
        var problem =
            !key.Success ? PrivateKeyMessages.PuttyIncomplete
            : Value("version") is not ("2" or "3") ? PrivateKeyMessages.OldPuttyFormat(Value("version"))
            : Value("type").Contains("-cert-", StringComparison.Ordinal) ? PrivateKeyMessages.PuttyCertificate
            : PrivateKeyContent.TypeProblem(Value("type"));
        if (problem is not null)
        {
            return (PrivateKeyText.Lines(pasted), problem);
        }

        var derivation = key.Groups["derivation"].Success
            ? $"""
                Key-Derivation: {Value("derivation")}
                Argon2-Memory: {Value("memory")}
                Argon2-Passes: {Value("passes")}
                Argon2-Parallelism: {Value("parallelism")}
                Argon2-Salt: {Value("salt")}

                """
            : "";
        return (
            $"""
            {Beginning}{Value("version")}: {Value("type")}
            Encryption: {Value("encryption")}
            Comment: {Value("comment")}
            {Block("Public-Lines", Value("public"))}
            {derivation}{Block("Private-Lines", Value("private"))}
            Private-MAC: {Value("mac")}

            """,
            null
        );

        string Value(string name) => key.Groups[name].Value;
    }

    private static string Block(string name, string base64)
    {
        var lines = PrivateKeyText.Wrap(string.Concat(base64.Where(c => !char.IsWhiteSpace(c))), Width);
        return string.Create(CultureInfo.InvariantCulture, $"{name}: {lines.Count(c => c == '\n') + 1}\n{lines}");
    }

    // Version 3 has the settings of Argon2 if the key is encrypted. A comment ends with its line, if the file still has lines.
    // With backtracking, a text that repeats the beginning would take seconds.
    [GeneratedRegex(
        @"PuTTY-User-Key-File-(?<version>\d+):\s*(?<type>[\w.@-]+)\s+"
            + @"Encryption:\s*(?<encryption>[\w-]+)\s+"
            + @"Comment: ?(?:(?<comment>[^\r\n]*)\r?\n\s*|(?<comment>[^\r\n]*?)\s+)"
            + @"Public-Lines:\s*\d+\s+(?<public>[A-Za-z0-9+/=\s]+?)"
            + @"(?:Key-Derivation:\s*(?<derivation>\w+)\s+Argon2-Memory:\s*(?<memory>\d+)\s+Argon2-Passes:\s*(?<passes>\d+)\s+"
            + @"Argon2-Parallelism:\s*(?<parallelism>\d+)\s+Argon2-Salt:\s*(?<salt>[0-9A-Fa-f]+)\s+)?"
            + @"Private-Lines:\s*\d+\s+(?<private>[A-Za-z0-9+/=\s]+?)Private-MAC:\s*(?<mac>[0-9A-Fa-f]+)",
        RegexOptions.CultureInvariant | RegexOptions.NonBacktracking
    )]
    private static partial Regex KeyFile();
}
