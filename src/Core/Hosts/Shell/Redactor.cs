using System.Buffers;
using System.Text;
using System.Text.RegularExpressions;

namespace ClusterPanel.Core.Hosts;

/// <summary>
/// Removes secrets from text that goes into logs, messages and responses: known values, and text that looks like a secret. It runs for
/// every line that a host prints, so two fast searches sort out most lines.
/// </summary>
public sealed partial class Redactor
{
    /// <summary>The text that replaces a secret.</summary>
    public const string Mask = "[redacted]";

    // Shorter values would also mask ordinary words.
    private const int MinimumSecretLength = 4;

    // Applies to the lines of a multi-line value. The last line of a key can be as short as a word.
    private const int MinimumPartLength = 8;

    // Every pattern below contains one of these, except that of bootstrap tokens.
    private static readonly SearchValues<string> Indicators = SearchValues.Create(
        ["bearer", "authorization", "eyJ", "token", "password", "passwd", "pwd", "passphrase", "key-data", "LS0tLS1CRUdJTi", "cpt_", "://"],
        StringComparison.OrdinalIgnoreCase
    );

    private readonly Lock _lock = new();
    private volatile Known _known = new([]);

    /// <summary>Creates a redactor that only recognizes patterns.</summary>
    public Redactor() { }

    /// <summary>Creates a redactor that also recognizes these values.</summary>
    public Redactor(IEnumerable<string> secrets) => Add(secrets);

    /// <summary>A shared redactor that only recognizes patterns.</summary>
    public static Redactor OfShapes { get; } = new();

    /// <summary>Adds a value. Multi-line values are masked line by line, because logs arrive in lines.</summary>
    public void Add(string secret) => Add([secret]);

    /// <summary>Adds values, as <see cref="Add(string)"/> does.</summary>
    public void Add(IEnumerable<string> secrets)
    {
        lock (_lock)
        {
            var values = secrets.SelectMany(Parts).Except(_known.Values).ToList();
            if (values.Count > 0)
            {
                _known = new Known([.. _known.Values.Concat(values).OrderByDescending(s => s.Length)]);
            }
        }
    }

    /// <summary>Adds a single line, or the keys in a document. Its other lines stay readable, because errors quote them.</summary>
    public void AddContent(string text) => Add(text.Trim().Contains('\n') ? PaddedKey().Matches(text).Select(m => m.Value) : [text]);

    /// <summary>Returns the text without secrets. A private key is replaced by a single line with the mask.</summary>
    public string Clean(string text)
    {
        var key = new KeyBlock();
        if (!text.Contains('\n'))
        {
            return CleanLine(text, key) ?? "";
        }

        // An output can have millions of empty lines. A list of them would need ten times as much memory as the text.
        var clean = new StringBuilder(text.Length);
        foreach (var line in text.AsSpan().Split('\n'))
        {
            if (CleanLine(text[line], key) is { } cleanLine)
            {
                clean.Append(cleanLine).Append('\n');
            }
        }

        return clean.ToString(0, Math.Max(0, clean.Length - 1));
    }

    /// <summary>Returns a line of a stream without secrets, or null if it continues a private key that is already masked.</summary>
    /// <param name="key">The state of the stream after the previous lines. Each stream needs its own.</param>
    public string? CleanLine(string line, KeyBlock key)
    {
        if (key.Clean(line) is not { } text)
        {
            return null;
        }

        text = _known.Hide(text);
        if (text.Contains('.'))
        {
            text = BootstrapToken().Replace(text, Mask);
        }

        if (!text.AsSpan().ContainsAny(Indicators))
        {
            return text;
        }

        text = EncodedKey().Replace(text, Mask);
        text = WebToken().Replace(text, Mask);
        text = PanelToken().Replace(text, Mask);
        text = Authorization().Replace(text, "$1" + Mask);
        text = Field().Replace(text, "$1" + Mask);
        text = Setting().Replace(text, "$1" + Mask);
        return AddressLogin().Replace(text, "$1" + Mask + "@");
    }

    private static IEnumerable<string> Parts(string secret)
    {
        var lines = secret.Split('\n', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);
        return lines.Length <= 1
            ? lines.Concat([secret]).Distinct().Where(l => l.Trim().Length >= MinimumSecretLength)
            : lines.Where(l => l.Length >= MinimumPartLength && !l.StartsWith("-----", StringComparison.Ordinal));
    }

    // Keys of 16 and 32 bytes in base64.
    [GeneratedRegex("(?<![A-Za-z0-9+/])[A-Za-z0-9+/]{22,}=+", RegexOptions.CultureInvariant)]
    private static partial Regex PaddedKey();

    // Tokens of the panel's API, see Access/TokenService.
    [GeneratedRegex("cpt_[A-Za-z0-9_-]{20,}", RegexOptions.CultureInvariant)]
    private static partial Regex PanelToken();

    // Bootstrap tokens: https://kubernetes.io/docs/reference/access-authn-authz/bootstrap-tokens/#token-format
    [GeneratedRegex(@"(?<![a-z0-9.])[a-z0-9]{6}\.[a-z0-9]{16}(?!\.?[a-z0-9])", RegexOptions.CultureInvariant)]
    private static partial Regex BootstrapToken();

    // JSON Web Tokens (RFC 7519). Header and claims start with {" in base64.
    [GeneratedRegex(@"eyJ[A-Za-z0-9_-]{5,}\.[A-Za-z0-9_-]{5,}(?:\.[A-Za-z0-9_-]*)*", RegexOptions.CultureInvariant)]
    private static partial Regex WebToken();

    // "-----BEGIN … PRIVATE KEY" in base64, as in kubeconfigs and Secrets. A certificate starts with LS0tLS1CRUdJTiBDRVJU.
    [GeneratedRegex("LS0tLS1CRUdJTi(?!BDRVJU|BQVUJM)[A-Za-z0-9+/]+=*", RegexOptions.CultureInvariant)]
    private static partial Regex EncodedKey();

    [GeneratedRegex(
        @"((?>authorization[""'\\]*\s*[:=]\s*[\[""'\\]*(?:[a-z]+\s+)?|\bbearer\s+(?=\S{12})))(?!\[redacted\])[^\s""'\\,;\]]+",
        RegexOptions.CultureInvariant | RegexOptions.IgnoreCase
    )]
    private static partial Regex Authorization();

    // Fields of YAML and JSON. In a sentence, an ordinary word can follow. There the pattern only matches values that look generated.
    [GeneratedRegex(
        """((?:^[\s-]*|[{,\[]\s*)(?:\\*["'])?(?:token|password|client-key-data)(?:\\*["'])?\s*:\s*"""
            + """|\\*["'](?:[a-z_-]*token|[a-z_-]*password|passphrase|client-key-data)\\*["']\s*:\s*"""
            + """|client-key-data\s*[:=]\s*|token\s*[:=]\s*(?=["']?(?:[a-z._~+/-]*[0-9][^\s"',;]{7}|[^\s"',;]{20})))"""
            + """(?!\[redacted\])(?:\\+".*?\\+"|"(?:[^"\\]|\\.)*"?|'[^']*'?|[^\s"',;}]+)""",
        RegexOptions.CultureInvariant | RegexOptions.IgnoreCase
    )]
    private static partial Regex Field();

    // In a connection string, the value ends at the next semicolon and can contain blanks.
    [GeneratedRegex(
        """((?:password|passwd|pwd|passphrase)\s*=\s*)(?!\[redacted\])(?:"[^"]*"?|'[^']*'?|[^\s;&"']+(?:[^;"']*(?=;))?)""",
        RegexOptions.CultureInvariant | RegexOptions.IgnoreCase
    )]
    private static partial Regex Setting();

    [GeneratedRegex(@"(://[^\s:/@]*:)[^\s/@]+@", RegexOptions.CultureInvariant)]
    private static partial Regex AddressLogin();

    /// <summary>Known values. Longer ones come first, because they can contain shorter ones.</summary>
    private sealed class Known(string[] values)
    {
        // Created with the first text, not for every added value.
        private readonly Lazy<SearchValues<string>> _any = new(() => SearchValues.Create(values, StringComparison.Ordinal));

        public string[] Values => values;

        public string Hide(string text)
        {
            if (values.Length == 0 || !text.AsSpan().ContainsAny(_any.Value))
            {
                return text;
            }

            foreach (var value in values)
            {
                text = text.Replace(value, Mask, StringComparison.Ordinal);
            }

            return text;
        }
    }

    /// <summary>
    /// The message without secrets, in every language. If only the whole sentence reveals a secret, it loses its arguments and is English.
    /// </summary>
    public Message Clean(Message message)
    {
        var english = Clean(message.English);
        List<Message> arguments = [.. message.Arguments.Select(Clean)];
        var fromArguments = message
            .Arguments.Zip(arguments)
            .Where(a => a.First != a.Second)
            .Aggregate(message.English, (text, a) => text.Replace(a.First.English, a.Second.English, StringComparison.Ordinal));
        var areClean = fromArguments == english && arguments.All(a => english.Contains(a.English, StringComparison.OrdinalIgnoreCase));
        return new(message.Key, areClean ? arguments : [], english);
    }
}
