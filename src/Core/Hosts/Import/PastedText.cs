using System.Globalization;
using System.Text;

namespace ClusterPanel.Core.Hosts;

/// <summary>Text from spreadsheets, web pages and Chinese input methods: its encoding, and characters that stand for ASCII.</summary>
public static class PastedText
{
    // Spreadsheets save CSV in the encoding of the computer's language. The separators are the same in all of them.
    private static readonly Encoding[] Encodings =
    [
        new UTF8Encoding(encoderShouldEmitUTF8Identifier: false, throwOnInvalidBytes: true),
        CodePagesEncodingProvider.Instance.GetEncoding("gb18030", EncoderFallback.ExceptionFallback, DecoderFallback.ExceptionFallback)!,
    ];

    /// <summary>Decodes a text file. A byte order mark determines the encoding. Without one, it is the first that fits.</summary>
    public static string Decode(byte[] file)
    {
        foreach (var encoding in Encodings)
        {
            try
            {
                return Decode(file, encoding);
            }
            catch (DecoderFallbackException)
            {
                // The file has another encoding.
            }
        }

        return Decode(file, Encoding.Latin1);
    }

    /// <summary>The lines of a text. Repairs UTF-16 that a program has read as another encoding: every second character is a NUL.</summary>
    internal static string[] Lines(string text)
    {
        if (text.AsSpan().Count('\0') > text.Length / 3)
        {
            // What is left of the byte order mark is at the beginning.
            text = text.Replace("\0", "", StringComparison.Ordinal).TrimStart('\ufffd', '\u00ff', '\u00fe');
        }

        return text.ReplaceLineEndings("\n").Split('\n');
    }

    /// <summary>Replaces full-width characters, special blanks, dashes and quotation marks by those of ASCII.</summary>
    internal static string Plain(string text)
    {
        var plain = new StringBuilder(text.Length);
        foreach (var c in text)
        {
            if (Plain(c) is { } replaced)
            {
                plain.Append(replaced);
            }
        }

        return plain.ToString();
    }

    private static string Decode(byte[] file, Encoding encoding)
    {
        using var reader = new StreamReader(new MemoryStream(file), encoding);
        return reader.ReadToEnd();
    }

    private static char? Plain(char c) =>
        c switch
        {
            '\t' or '\n' => c,
            // After these two, the text is not what it looks like.
            '\u202d' or '\u202e' => c,
            // Byte order mark, zero-width space, soft hyphen, marks of direction.
            _ when char.GetUnicodeCategory(c) == UnicodeCategory.Format => null,
            // Chinese commas and full stops.
            '\u3001' => ',',
            '\u3002' => '.',
            (>= '\u201c' and <= '\u201e') or '\u00ab' or '\u00bb' => '"',
            >= '\u2018' and <= '\u201a' => '\'',
            // Dashes and tildes mark ranges.
            (>= '\u2010' and <= '\u2015') or '\u2212' or '\u301c' or '\uff5e' or '~' => '-',
            >= '\uff01' and <= '\uff5d' => (char)(c - 0xfee0),
            _ => char.IsWhiteSpace(c) ? ' ' : c,
        };
}
