using System.Buffers;
using System.Text;
using System.Text.RegularExpressions;

namespace ClusterPanel.Core.Hosts;

/// <summary>
/// Finds private keys in a stream of lines. The stream can start before a key, or in the middle of one because a part was omitted. If the
/// end of a key is missing, masking stops at the first line that cannot belong to a key, so that other text stays visible.
/// </summary>
public sealed partial class KeyBlock
{
    // RFC 7468 wraps lines after 64 characters, OpenSSH after 70. Digests are as long, but hexadecimal.
    private const int FullLineLength = 60;

    // In a journal, each line of a key follows a timestamp and a name. Shorter strings at the end of a line are ordinary words.
    private const int MinimumWordLength = 16;

    private static readonly SearchValues<char> Base64 = SearchValues.Create(
        "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/="
    );
    private static readonly SearchValues<char> Hexadecimal = SearchValues.Create("0123456789abcdefABCDEF");

    private bool _inKey;
    private bool _inOther;

    /// <summary>Returns the line without its part of a key. Null if nothing is left and a previous line already has the mask.</summary>
    internal string? Clean(string line)
    {
        if (line.Contains("-----", StringComparison.Ordinal) && Marker().Matches(line) is { Count: > 0 } markers)
        {
            return Clean(line, markers);
        }

        var text = line.AsSpan().Trim();
        var isPart = (_inKey || _inOther || text.Length >= FullLineLength) && !text.ContainsAnyExcept(Base64);
        if (!_inKey)
        {
            _inOther &= isPart;
            _inKey = isPart && !_inOther && text.ContainsAnyExcept(Hexadecimal);
            return _inKey ? Redactor.Mask : line;
        }

        if (isPart || text.StartsWith("Proc-Type:", StringComparison.Ordinal) || text.StartsWith("DEK-Info:", StringComparison.Ordinal))
        {
            return null;
        }

        var word = text[(text.LastIndexOf(' ') + 1)..];
        if (word.Length >= MinimumWordLength && !word.ContainsAnyExcept(Base64))
        {
            return string.Concat(text[..^word.Length], Redactor.Mask);
        }

        _inKey = false;
        return line;
    }

    private string? Clean(string line, MatchCollection markers)
    {
        var clean = new StringBuilder();
        var startedInKey = _inKey;
        var position = 0;
        foreach (Match marker in markers)
        {
            var isKey = marker.Groups["label"].ValueSpan.EndsWith("PRIVATE KEY", StringComparison.Ordinal);
            var begins = marker.Groups["begin"].Success;
            if (isKey && !begins && !_inKey)
            {
                // This key started in an omitted part of the stream.
                clean.Append(Redactor.Mask);
            }
            else if (!_inKey)
            {
                clean.Append(line, position, marker.Index - position).Append(isKey ? Redactor.Mask : marker.Value);
            }

            _inKey = isKey && begins;
            _inOther = !isKey && begins;
            position = marker.Index + marker.Length;
        }

        if (!_inKey)
        {
            clean.Append(line, position, line.Length - position);
        }

        return clean.Length == 0 && startedInKey ? null : clean.ToString();
    }

    // The closing hyphens may be missing.
    [GeneratedRegex("-----(?:(?<begin>BEGIN)|END) (?<label>[A-Z0-9 ]*)(?:-----|$)", RegexOptions.CultureInvariant)]
    private static partial Regex Marker();
}
