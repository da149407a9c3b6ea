using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;

namespace ClusterPanel.Core.Hosts;

/// <summary>
/// Reads private keys as users paste them: indented, on one line, with literal <c>\n</c>, in quotes, as a value in YAML or JSON, or encoded
/// once more as in a Kubernetes Secret. SSH libraries read only the exact form of a key file.
/// </summary>
internal static partial class PrivateKeyText
{
    private const string OpenSsh = "OPENSSH PRIVATE KEY";

    // The base64 of "openssh-key-v1", the beginning of every such key.
    private const string OpenSshBeginning = "b3BlbnNzaC1rZXktdjE";

    // Characters around the lines of a key in source files, mails and documents. None of them is part of a key.
    private const string Surroundings = "\"'`\\,>|";

    /// <summary>
    /// Returns the key as it is in its file, and null. If something is wrong with it, returns the pasted text and the problem.
    /// </summary>
    public static (string Text, Message? Problem) Read(string pasted)
    {
        if (pasted.Contains(PuttyKeyText.Beginning, StringComparison.Ordinal))
        {
            return PuttyKeyText.Read(pasted);
        }

        var text = Unescape(pasted);
        var keys = FirstLine().Matches(text);
        if (keys.Count > 1)
        {
            return (Lines(pasted), PrivateKeyMessages.SeveralKeys(keys.Count));
        }

        if (keys.Count == 1)
        {
            var label = string.Join(' ', keys[0].Groups["label"].Value.Split(default(char[])));
            return ReadKey(pasted, label, text[(keys[0].Index + keys[0].Length)..]);
        }

        if (text.IndexOf(OpenSshBeginning, StringComparison.Ordinal) is >= 0 and var start)
        {
            return ReadKey(pasted, OpenSsh, text[start..]);
        }

        return EncodedFile().Match(text) is { Success: true } file ? Read(Decode(file.Value)) : (Lines(pasted), Other(pasted));
    }

    /// <summary>The text without the differences between operating systems.</summary>
    public static string Lines(string text) => text.ReplaceLineEndings("\n").Trim();

    /// <summary>Replaces the escape sequences of JSON, YAML and shells, also if they were escaped again.</summary>
    public static string Unescape(string text) =>
        Escape()
            .Replace(text, m =>
                m.Groups["code"] is { Success: true } code
                    ? ((char)ushort.Parse(code.ValueSpan, NumberStyles.AllowHexSpecifier, CultureInfo.InvariantCulture)).ToString()
                    : "\n"
            );

    /// <summary>Breaks base64 into lines.</summary>
    public static string Wrap(string base64, int width) => string.Join('\n', base64.Chunk(width).Select(line => new string(line)));

    private static (string Text, Message? Problem) ReadKey(string pasted, string label, string rest)
    {
        // The last line may be missing. The content shows whether the key is complete, unless it is encrypted as a whole.
        var end = LastLine().Match(rest);
        var body = end.Success ? rest[..end.Index] : rest;
        var encryption = Encryption().Match(body);
        if (encryption.Success && !end.Success)
        {
            return (Lines(pasted), PrivateKeyMessages.Incomplete);
        }

        var data = new StringBuilder(body.Length);
        foreach (var character in OtherHeaders().Replace(body[(encryption.Index + encryption.Length)..], ""))
        {
            if (char.IsAsciiLetterOrDigit(character) || character is '+' or '/')
            {
                data.Append(character);
            }
            else if (character != '=' && !IsBetweenLines(character))
            {
                return (Lines(pasted), PrivateKeyMessages.UnexpectedCharacter(character));
            }
        }

        var base64 = data.ToString().PadRight((data.Length + 3) / 4 * 4, '=');
        var content = new byte[base64.Length / 4 * 3];
        if (!Convert.TryFromBase64String(base64, content, out var length))
        {
            return (Lines(pasted), PrivateKeyMessages.Incomplete);
        }

        if (PrivateKeyContent.Problem(label, encryption.Success, content[..length]) is { } problem)
        {
            return (Lines(pasted), problem);
        }

        // ssh-keygen breaks lines at 70 characters, OpenSSL at 64.
        var lines = Wrap(base64, label == OpenSsh ? 70 : 64);
        var header = encryption.Success
            ? $"Proc-Type: 4,ENCRYPTED\nDEK-Info: {encryption.Groups["cipher"]},{encryption.Groups["salt"]}\n\n"
            : "";
        return ($"-----BEGIN {label}-----\n{header}{lines}\n-----END {label}-----\n", null);
    }

    private static bool IsBetweenLines(char character) =>
        char.IsWhiteSpace(character) || Surroundings.Contains(character) || char.GetUnicodeCategory(character) == UnicodeCategory.Format;

    // Text can follow the encoded file, which then decodes to something after the key's last line.
    private static string Decode(string encoded)
    {
        var base64 = string.Concat(encoded.Where(c => !char.IsWhiteSpace(c)));
        return Encoding.UTF8.GetString(Convert.FromBase64String(base64[..(base64.Length / 4 * 4)]));
    }

    private static Message Other(string pasted) =>
        FilePath().IsMatch(pasted) ? PrivateKeyMessages.PathOfAFile
        : pasted.Contains("-cert-v01@openssh.com", StringComparison.Ordinal) ? PrivateKeyMessages.SshCertificate
        : PublicKey().IsMatch(pasted) ? PrivateKeyMessages.PublicKey
        : pasted.Contains("BEGIN PGP", StringComparison.Ordinal) ? PrivateKeyMessages.PgpKey
        : pasted.Contains("PRIVATE KEY", StringComparison.Ordinal) ? PrivateKeyMessages.FirstLineMissing
        : pasted.Contains("CERTIFICATE", StringComparison.Ordinal) ? PrivateKeyMessages.Certificate
        : PrivateKeyMessages.NotAKey;

    [GeneratedRegex(@"\\{1,8}(?:u(?<code>[0-9A-Fa-f]{4})|[nrt])", RegexOptions.CultureInvariant)]
    private static partial Regex Escape();

    // Word processors replace hyphens with dashes.
    [GeneratedRegex(
        @"BEGIN\s(?<label>(?:[A-Z0-9]+\s){0,3}?PRIVATE\sKEY)(?!\sBLOCK)[\s\u2010-\u2015\u2212-]*",
        RegexOptions.CultureInvariant
    )]
    private static partial Regex FirstLine();

    [GeneratedRegex(@"[\u2010-\u2015\u2212-]{1,20}\s{0,3}END\s", RegexOptions.CultureInvariant)]
    private static partial Regex LastLine();

    // RFC 1421, as OpenSSL writes it. Without line breaks, only the cipher's block size shows where the salt ends.
    [GeneratedRegex(
        @"DEK-Info:\s*(?:(?<cipher>AES-[A-Z0-9-]+),\s*(?<salt>[0-9A-Fa-f]{32})|(?<cipher>[A-Z0-9-]+),\s*(?<salt>[0-9A-Fa-f]{16}))",
        RegexOptions.CultureInvariant
    )]
    private static partial Regex Encryption();

    // Matches headers such as the comment of ssh.com's format.
    [GeneratedRegex("^[ \t]*[A-Za-z][A-Za-z0-9-]{0,40}:.*$", RegexOptions.CultureInvariant | RegexOptions.Multiline)]
    private static partial Regex OtherHeaders();

    // "-----BEGIN" in base64, without the padding at the end.
    [GeneratedRegex(@"LS0tLS1CRUdJTi[A-Za-z0-9+/\s]+", RegexOptions.CultureInvariant)]
    private static partial Regex EncodedFile();

    [GeneratedRegex(@"^\s*(?:~|\.{0,2})/[\w./-]{1,200}\s*\z|^\s*[A-Za-z]:\\[^\r\n]{1,200}\s*\z", RegexOptions.CultureInvariant)]
    private static partial Regex FilePath();

    [GeneratedRegex(
        @"PUBLIC KEY|(?:ssh-(?:ed25519|rsa|dss)|ecdsa-sha2-nistp\d{3})(?:@openssh\.com)?\s+AAAA",
        RegexOptions.CultureInvariant
    )]
    private static partial Regex PublicKey();
}
